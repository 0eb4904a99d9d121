//! Saves the frames that tests visit, for people to look at. `NETSPLIT_FRAMES` names the folder.

use netsplit_draw::export::animation::{Bands, Narration, Screen};
use netsplit_draw::export::{FigureContent, FigureOptions};
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::Player;
use std::path::Path;

/// The size of the status and the stage in a laptop's window and on a phone.
const SIZES: [(&str, (f64, f64)); 2] = [("laptop", (1108.0, 640.0)), ("phone", (390.0, 476.0))];

/// Returns the sentence below the stage, or nothing if none is shown.
pub fn sentence(player: &Player) -> String {
    player.sentence().map_or_default(|told| told.line.plain_text(player.node_titles()))
}

/// Saves the status and the stage as SVG, and the sentence as text.
pub fn save(player: &Player, name: &str) {
    let Some(folder) = std::env::var_os("NETSPLIT_FRAMES") else { return };
    let write = |ending: &str, text: &str| {
        let file = Path::new(&folder).join(format!("{}-{name}{ending}", player.lab().about.id));
        std::fs::create_dir_all(&folder)
            .and_then(|()| std::fs::write(file, text))
            .expect("a writable folder");
    };
    for (device, size) in SIZES {
        let how = FigureOptions {
            what: FigureContent::Stage,
            size,
            scale: 1.0,
            dark: false,
            big: false,
            is_outline: false,
            span: None,
        };
        let narration = Narration { status: Some(player.status()), caption: Vec::new() };
        let bands = Bands::for_all(std::slice::from_ref(&narration), &how);
        let frame = Screen::new(&how, bands).draw(player, &Highlights::default(), &narration);
        write(&format!("-{device}.svg"), &frame.svg(&how).svg);
    }
    write(".txt", &sentence(player));
}
