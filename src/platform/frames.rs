//! Looping over animation frames, and waiting for one.

use gloo_timers::callback::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::JsFuture;

type Callback = Closure<dyn FnMut(f64)>;

/// Runs a callback on every animation frame until dropped, passing the seconds elapsed since the previous
/// frame.
pub struct FrameLoop {
    callback: Rc<RefCell<Option<Callback>>>,
    /// The id of the pending animation frame request, or `None` once the loop has been dropped.
    next: Rc<Cell<Option<i32>>>,
}

impl FrameLoop {
    pub fn new(mut on_frame: impl FnMut(f64) + 'static) -> Self {
        let callback: Rc<RefCell<Option<Callback>>> = Rc::default();
        let next = Rc::new(Cell::new(Some(0)));
        let weak = Rc::downgrade(&callback);
        let pending = next.clone();
        let mut last = None;
        let run = move |now: f64| {
            let seconds = last.map_or(0.0, |last| (now - last) / 1_000.0);
            last = Some(now);
            on_frame(seconds);
            // The callback might have dropped the loop during this frame.
            if pending.get().is_some()
                && let Some(callback) = weak.upgrade()
            {
                pending.set(request(&callback));
            }
        };
        *callback.borrow_mut() = Some(Closure::new(run));
        next.set(request(&callback));
        FrameLoop { callback, next }
    }
}

impl Drop for FrameLoop {
    fn drop(&mut self) {
        if let (Some(frame), Some(window)) = (self.next.take(), web_sys::window()) {
            let _ = window.cancel_animation_frame(frame);
        }
        // Defer dropping the closure: this code might be running inside it, and dropping a running closure is
        // an error.
        let callback = self.callback.clone();
        Timeout::new(0, move || drop(callback.borrow_mut().take())).forget();
    }
}

/// How long after the last animation frame a [`FrameSchedule`] calls once more, in ms.
const LAST_CALL_MS: u32 = 1_000;

/// Requests animation frames only while its owner needs them.
pub struct FrameSchedule {
    on_frame: Rc<dyn Fn(f64)>,
    frames: Option<FrameLoop>,
    /// Announcements are a second apart, so one can still be due when the frames stop.
    last_call: Option<Timeout>,
}

impl FrameSchedule {
    pub fn new(on_frame: Rc<dyn Fn(f64)>) -> Self {
        FrameSchedule { on_frame, frames: None, last_call: None }
    }

    pub fn set_needed(&mut self, is_needed: bool) {
        if is_needed == self.frames.is_some() {
            return;
        }
        let on_frame = self.on_frame.clone();
        if is_needed {
            self.last_call = None;
            self.frames = Some(FrameLoop::new(move |seconds| on_frame(seconds)));
        } else {
            let seconds = f64::from(LAST_CALL_MS) / 1_000.0;
            self.frames = None;
            self.last_call = Some(Timeout::new(LAST_CALL_MS, move || on_frame(seconds)));
        }
    }
}

/// How long to wait for a frame, in ms. A hidden page gets none.
const FRAME_TIMEOUT_MS: i32 = 250;

/// Waits until the browser has painted what is rendered now, so that the caller's work doesn't delay it.
pub async fn next_paint() {
    let frame = js_sys::Promise::new(&mut |resolve, _| {
        let window = super::window();
        let _ = window.request_animation_frame(&resolve);
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, FRAME_TIMEOUT_MS);
    });
    let _ = JsFuture::from(frame).await;
    // An animation frame's callbacks run just before the paint.
    gloo_timers::future::TimeoutFuture::new(0).await;
}

/// Requests the next animation frame and returns the request's id.
fn request(callback: &Rc<RefCell<Option<Callback>>>) -> Option<i32> {
    let window = web_sys::window()?;
    let callback = callback.try_borrow().ok()?;
    window.request_animation_frame(callback.as_ref()?.as_ref().unchecked_ref()).ok()
}
