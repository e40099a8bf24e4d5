using Server;
using Tiles;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
builder.Services.AddSingleton(new TileCache(limit: 8 << 20));
builder.Services.AddSingleton<Mirror>().AddSingleton<History>().AddSingleton<TileSender>();
var app = builder.Build();

var tiles = app.MapGroup("/tiles");
tiles.MapGet("/{id}", (TileSender sender, HttpResponse response, int id, string user = "guest") =>
    sender.SendAsync(id, user, response.Body)
);
app.MapPost("/mirror/next", (Mirror mirror) =>
    mirror.Take() is { } pixels ? Results.Bytes(pixels) : Results.NoContent()
);
app.MapDelete("/history/{user}", (History history, string user) => history.Forget(user));
app.Run();
