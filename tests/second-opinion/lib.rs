//! Cross-checks against independent implementations. [stateright](https://docs.rs/stateright) explores every order
//! of events in our protocols, within bounds, and [automerge](https://docs.rs/automerge) makes the same changes to a
//! shared document as our CRDT does.
