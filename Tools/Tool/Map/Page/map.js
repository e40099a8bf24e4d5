"use strict";

const all = (selector, root = document) => [...root.querySelectorAll(selector)];
const panel = document.querySelector("aside");
const search = document.querySelector("input[type=search]");
const holders = all(".holders button");

// The template after a holder's button has its chains.
function select(holder) {
  for (const other of holders) other.setAttribute("aria-pressed", other === holder);
  panel.replaceChildren(holder.nextElementSibling.content.cloneNode(true));
  panel.scrollTop = 0;
}

function filter() {
  const wanted = search.value.trim().toLowerCase();
  const states = all("nav :checked").map((box) => box.value);
  const isFiltered = wanted !== "" || states.length < all("nav label").length;
  for (const holder of holders) {
    const cache = holder.closest("section").querySelector("h2");
    const text = `${cache.textContent} ${holder.textContent} ${holder.title}`.toLowerCase();
    const state = holder.closest(".branch").dataset.state;
    holder.hidden = !text.includes(wanted) || (state !== "" && !states.includes(state));
  }

  for (const group of all("section, .branch")) {
    group.hidden = isFiltered && all("button", group).every((holder) => holder.hidden);
  }

  document.getElementById("no-match").hidden = !isFiltered || holders.some((holder) => !holder.hidden);
}

document.querySelector("nav").addEventListener("input", filter);
for (const holder of holders) holder.addEventListener("click", () => select(holder));
if (holders.length > 0) select(holders[0]);
