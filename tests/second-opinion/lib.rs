//! A second opinion: [stateright](https://docs.rs/stateright) goes through every order of events of our protocols, within bounds, and
//! [automerge](https://docs.rs/automerge) makes the same changes to a shared document. A crate of its own, so that nobody else
//! compiles them.
