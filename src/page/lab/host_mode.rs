//! Where the page of a lab is shown, and what somebody else's page wants of it.

use netsplit_core::controls::host_events::EmbedHostEvent;
use netsplit_core::controls::{Msg, Playback, Tool};
use netsplit_core::player::{Cues, Player};
use netsplit_sim::Micros;
use netsplit_text::t;
use std::rc::Rc;

/// Where the page of a lab is shown.
#[derive(Clone, Default)]
pub enum HostMode {
    /// On a page of its own, whose address, title and keys are its.
    #[default]
    Page,
    /// Only drawn to be measured: it leaves the address and the keys alone.
    Measured,
    /// In somebody else's page.
    Embedded(Rc<EmbedOptions>),
}

impl PartialEq for HostMode {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (HostMode::Embedded(one), HostMode::Embedded(other)) => Rc::ptr_eq(one, other),
            (one, other) => std::mem::discriminant(one) == std::mem::discriminant(other),
        }
    }
}

impl HostMode {
    /// The tool in hand at first. In an embed a click kills, unless the lab or a lesson wants the hand for something.
    pub fn initial_tool(&self, player: &Player, lesson: bool) -> Tool {
        match self {
            HostMode::Embedded(_) if !lesson && player.world().command_gestures().drag.is_none() => {
                Tool::Kill
            }
            _ => Tool::Select,
        }
    }

    /// Whether a key, and what it would ask for, are left to the page around it.
    pub fn leaves_key_to_host(&self, key: &str, asked: &Msg) -> bool {
        let scrolls = matches!(key, "PageUp" | "PageDown" | "Home" | "End");
        let shows = matches!(asked, Msg::Present | Msg::Blackout | Msg::Spotlight(_));
        self.is_embedded() && (scrolls || shows)
    }

    /// Whether it is in somebody else's page.
    pub fn is_embedded(&self) -> bool {
        matches!(self, HostMode::Embedded(_))
    }

    /// Its class.
    pub fn css_class(&self) -> Option<&'static str> {
        self.is_embedded().then_some("embed")
    }
}

/// Which controls an embedded lab has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum EmbedControls {
    /// The transport, and what one mostly does.
    #[default]
    Bar,
    /// All tools over the stage too.
    Full,
    /// None: the page around it drives it.
    None,
}

impl EmbedControls {
    /// Reads their name.
    ///
    /// # Errors
    /// When there is no such name: what there is.
    pub fn parse(name: &str) -> Result<Self, String> {
        match name {
            "" | "bar" => Ok(EmbedControls::Bar),
            "full" => Ok(EmbedControls::Full),
            "none" => Ok(EmbedControls::None),
            _ => Err(t!("there are no controls called `{name}`. Use `full`, `bar` or `none`", name)),
        }
    }
}

/// What the page around an embedded lab wants of it, and how it is told what happens.
pub struct EmbedOptions {
    /// The controls.
    pub controls: EmbedControls,
    /// Whether time passes at first; if it is not said, unless the address is that of a moment.
    pub running: Option<bool>,
    /// How much simulated time passes before it is shown from its beginning again.
    pub repeat: Option<Micros>,
    /// Where the address leads on a page of its own.
    pub address: String,
    /// Hears that it stands on the page.
    pub on_mounted: Box<dyn Fn()>,
    /// Hears what happens.
    pub on_event: Box<dyn Fn(EmbedHostEvent<'_>)>,
}

impl EmbedOptions {
    /// Has the run begin as it should.
    pub fn apply_to(&self, playback: &mut Playback) {
        playback.loop_after_us = self.repeat;
        // A loop must not pause, nor a run that has no button to carry on with.
        if self.repeat.is_some() || self.controls == EmbedControls::None {
            playback.player_mut().set_cues(Cues::Pace);
        }
        if let Some(running) = self.running {
            playback.set_playing(running);
        }
    }
}
