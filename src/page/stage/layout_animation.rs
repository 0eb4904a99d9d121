//! The camera: when nodes join those on a lesson's stage, or leave it, it draws back or comes nearer.

use crate::platform::{self, FrameLoop};
use netsplit_draw::stage::layout::Layout;
use std::rc::Rc;
use yew::prelude::*;

/// How long it moves, ms.
const MOVES: f64 = 600.0;

/// Where the camera is.
#[derive(Default)]
struct Camera {
    /// Where it goes, and where it is.
    wanted: Option<Rc<Layout>>,
    shown: Option<Rc<Layout>>,
    /// From which layout it comes, and since when.
    moving: Option<(Rc<Layout>, f64)>,
    /// Only while it moves.
    frames: Option<FrameLoop>,
}

/// The layout to draw on the way to `wanted`: smoothly, unless the stage itself has another size.
#[hook]
pub fn use_animated_layout(wanted: &Rc<Layout>, reduced: bool) -> Rc<Layout> {
    let camera = use_mut_ref(Camera::default);
    let update = use_force_update();
    let mut camera = camera.borrow_mut();
    let now = platform::now();
    let same_size = camera.shown.as_ref().is_some_and(|shown| shown.size == wanted.size);
    if camera.wanted.as_ref() != Some(wanted) {
        camera.wanted = Some(wanted.clone());
        camera.moving = camera.shown.clone().filter(|_| same_size && !reduced).map(|from| (from, now));
    }
    let share = camera.moving.as_ref().map_or(1.0, |(_, since)| (now - since) / MOVES);
    let shown = match &camera.moving {
        Some((from, _)) if share < 1.0 && same_size => {
            // Quick at first, then slower and slower.
            let eased = 1.0 - (1.0 - share) * (1.0 - share) * (1.0 - share);
            Rc::new(Layout::between(from, wanted, eased))
        }
        _ => {
            (camera.moving, camera.frames) = (None, None);
            wanted.clone()
        }
    };
    if camera.moving.is_some() && camera.frames.is_none() {
        camera.frames = Some(FrameLoop::new(move |_| update.force_update()));
    }
    camera.shown = Some(shown.clone());
    shown
}
