//! File names for exports.

use netsplit_engine::player::Player;

/// Returns the file stem for an export of the instant shown. The stem identifies the lab, the scene or seed,
/// and the time.
pub fn stem(player: &Player) -> String {
    let setup = &player.current_branch().setup;
    let run = setup.scene.map_or_else(|| format!("seed{}", setup.seed), str::to_owned);
    let ms = player.current_instant().at / 1_000;
    format!("{}-{run}-{}.{:03}s", player.lab().short_id(), ms / 1_000, ms % 1_000)
}
