//! Opens a second window, and passes messages between windows in the same browser.

use super::window;
use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{BroadcastChannel, MessageEvent};

/// A named broadcast channel, shared by windows of the same origin.
pub struct Channel {
    inner: BroadcastChannel,
    _heard: Closure<dyn FnMut(MessageEvent)>,
}

/// A handle for sending on a channel, usable even while the window is closing.
pub struct Sender(BroadcastChannel);

impl Channel {
    /// Joins a channel and calls `heard` with each message from other windows. Returns `None` if the browser
    /// doesn't support broadcast channels.
    pub fn open(name: &str, heard: impl Fn(Vec<u8>) + 'static) -> Option<Self> {
        let inner = BroadcastChannel::new(name).ok()?;
        let heard = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            if let Ok(bytes) = event.data().dyn_into::<Uint8Array>() {
                heard(bytes.to_vec());
            }
        });
        inner.set_onmessage(Some(heard.as_ref().unchecked_ref()));
        Some(Channel { inner, _heard: heard })
    }

    /// Sends `bytes` to the other windows on the channel.
    pub fn send(&self, bytes: &[u8]) {
        let _ = self.inner.post_message(&Uint8Array::from(bytes));
    }

    /// Returns a sending handle that can be stored separately from the channel.
    pub fn sender(&self) -> Sender {
        Sender(self.inner.clone())
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        self.inner.set_onmessage(None);
        self.inner.close();
    }
}

impl Sender {
    /// Sends `bytes` to the other windows, unless the channel is closed.
    pub fn send(&self, bytes: &[u8]) {
        let _ = self.0.post_message(&Uint8Array::from(bytes));
    }
}

/// Opens `address` in a pop-up window, reusing the window called `name` if it exists. Returns `false` if the
/// browser blocks the pop-up.
pub fn open_window(address: &str, name: &str) -> bool {
    let opened = window().open_with_url_and_target_and_features(address, name, "popup,width=980,height=720");
    opened.is_ok_and(|opened| opened.is_some())
}

/// Returns a random identifier of 16 hex digits.
pub fn unique_word() -> String {
    let draw = || (js_sys::Math::random() * f64::from(u32::MAX)) as u32;
    format!("{:08x}{:08x}", draw(), draw())
}
