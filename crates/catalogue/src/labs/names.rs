//! Looks up the names in a lab's text files while the catalogue compiles. `xtask/lab-text` writes the calls.
//! Constants can't use iterators or compare strings, hence the loops.

use netsplit_kit::lab::LabCode;
use netsplit_sim::{
    ArgumentKind, CommandIssuer, CommandSpec, Config, NetworkConfig, Param, ProtocolView, Setting,
    StoryTemplate, Unit, WORLD_STORY,
};

/// Like `list.iter().position(|item| condition)`.
macro_rules! position {
    ($list:expr, |$item:ident| $condition:expr) => {{
        let list = $list;
        let mut place = 0;
        loop {
            if place == list.len() {
                break None;
            }
            let $item = &list[place];
            if $condition {
                break Some(place);
            }
            place += 1;
        }
    }};
}

/// Fails the build with `problem`, which names the file and the line.
pub const fn require(holds: bool, problem: &str) {
    assert!(holds, "{}", problem);
}

const fn is_same(one: &str, other: &str) -> bool {
    is_spelt(one, b' ', other)
}

/// Returns whether `written` is `name` with `space` in place of each space.
const fn is_spelt(name: &str, space: u8, written: &str) -> bool {
    let mut name = name.as_bytes();
    let mut written = written.as_bytes();
    while let [letter, name_rest @ ..] = name
        && let [found, written_rest @ ..] = written
        && *found == if *letter == b' ' { space } else { *letter }
    {
        name = name_rest;
        written = written_rest;
    }
    name.is_empty() && written.is_empty()
}

/// Returns one of the protocol's parameters, or one of the network's.
pub const fn param<P: ProtocolView>(key: &str) -> Option<&'static Param> {
    if let Some(place) = position!(P::Config::PARAMS, |param| is_same(param.key, key)) {
        Some(&P::Config::PARAMS[place])
    } else if let Some(place) = position!(NetworkConfig::PARAMS, |param| is_same(param.key, key)) {
        Some(&NetworkConfig::PARAMS[place])
    } else {
        None
    }
}

pub const fn has_rule<P: ProtocolView>(key: &str) -> bool {
    matches!(param::<P>(key), Some(Param { rule: true, .. }))
}

pub const fn needs_restart<P: ProtocolView>(key: &str) -> bool {
    matches!(param::<P>(key), Some(Param { live: false, .. }))
}

/// Parses a value as [`Param::format_plain`] writes it, and checks its range.
pub const fn setting(param: &Param, written: &str) -> Option<Setting> {
    let value = match param.unit {
        Unit::Switch => position!(&["off", "on"], |state| is_same(state, written)),
        Unit::Choice(choices) => position!(choices, |choice| is_spelt(choice.id(), b'-', written)),
        unit => return number(param, written, unit.decimal_places()),
    };
    match value {
        Some(value) => Some(Setting::unchecked(param.key, value as i64)),
        None => None,
    }
}

const fn number(param: &Param, written: &str, decimal_places: u32) -> Option<Setting> {
    let (whole, fraction) = match position!(written.as_bytes(), |byte| *byte == b'.') {
        Some(point) => (written.split_at(point).0, written.split_at(point + 1).1),
        None => (written, ""),
    };
    let Some(missing_places) = decimal_places.checked_sub(fraction.len() as u32) else { return None };
    let Ok(whole) = i64::from_str_radix(whole, 10) else { return None };
    let Ok(fraction) = (if fraction.is_empty() { Ok(0) } else { u32::from_str_radix(fraction, 10) }) else {
        return None;
    };
    let value = whole * 10_i64.pow(decimal_places) + fraction as i64 * 10_i64.pow(missing_places);
    if param.min <= value && value <= param.max { Some(Setting::unchecked(param.key, value)) } else { None }
}

pub const fn has_property<P: ProtocolView>(name: &str) -> bool {
    position!(P::PROPERTIES, |property| is_same(property.label.id(), name)).is_some()
}

pub const fn has_byzantine_fault<P: ProtocolView>(name: &str) -> bool {
    position!(P::BYZANTINE_FAULTS, |fault| is_same(fault.id, name)).is_some()
}

pub const fn has_milestone(code: &LabCode, name: &str) -> bool {
    position!(code.story, |table| position!(*table, |sentence| marks(sentence, name)).is_some()).is_some()
}

const fn marks(sentence: &StoryTemplate, name: &str) -> bool {
    matches!(sentence.milestone, Some(milestone) if is_same(milestone.id(), name))
}

/// Returns whether `name` is a milestone or the id of a story sentence.
pub const fn has_sentence(code: &LabCode, name: &str) -> bool {
    has_milestone(code, name) || has_id(code.story, name) || has_id(WORLD_STORY, name)
}

const fn has_id(story: &[&[&StoryTemplate]], id: &str) -> bool {
    position!(story, |table| position!(*table, |sentence| is_same(sentence.id, id)).is_some()).is_some()
}

pub const fn command<P: ProtocolView>(name: &str) -> Option<&'static CommandSpec> {
    match position!(P::COMMANDS, |command| is_same(command.0.name, name)) {
        Some(place) => Some(&P::COMMANDS[place].0),
        None => None,
    }
}

const fn argument_kind(command: &CommandSpec, name: &str) -> Option<ArgumentKind> {
    match position!(command.arguments, |argument| is_same(argument.name, name)) {
        Some(place) => Some(command.arguments[place].kind),
        None if is_same(name, "to") && matches!(command.issuer, CommandIssuer::Client) => {
            Some(ArgumentKind::Node)
        }
        None => None,
    }
}

/// An unknown command lacks nothing, so that it is reported as unknown.
pub const fn lacks_argument(command: Option<&CommandSpec>, name: &str) -> bool {
    matches!(command, Some(command) if argument_kind(command, name).is_none())
}

pub const fn takes_node(command: Option<&CommandSpec>, argument: &str) -> bool {
    let Some(command) = command else { return false };
    matches!(argument_kind(command, argument), Some(ArgumentKind::Node | ArgumentKind::NodeOfRole(_)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_consensus::pbft::lab::Protocol as Pbft;
    use netsplit_consensus::raft::lab::{CODE, Protocol as Raft};

    fn value(key: &str, written: &str) -> Option<i64> {
        Some(setting(param::<Raft>(key)?, written)?.value)
    }

    #[test]
    fn a_setting_needs_its_exact_name_and_a_value_in_its_unit_and_range() {
        assert_eq!(value("heartbeat", "12.5"), Some(12_500));
        assert_eq!(value("loss", "0.05"), Some(5));
        assert_eq!(value("noop", "off"), Some(0));
        for (key, written) in [
            ("heartbeats", "50"),
            ("heartbea", "50"),
            ("heartbeat", "50ms"),
            ("heartbeat", ""),
            ("loss", "5%"),
            ("loss", "101"),
            ("servers", "2.5"),
            ("noop", "of"),
            ("reads", "leases"),
        ] {
            assert_eq!(value(key, written), None, "{key}={written}");
        }
        assert!(has_rule::<Raft>("vote_once") && !has_rule::<Raft>("servers"));
        assert!(needs_restart::<Raft>("servers") && !needs_restart::<Raft>("loss"));
    }

    #[test]
    fn values_are_read_as_in_links() {
        for param in crate::labs::all().iter().flat_map(|lab| lab.params()) {
            for value in [param.min, param.default, param.max] {
                let found = setting(param, &param.format_plain(value));
                assert_eq!(found, Some(Setting::unchecked(param.key, value)));
            }
        }
    }

    #[test]
    fn misspelt_properties_milestones_and_faults_are_unknown() {
        assert!(has_property::<Raft>("Election Safety") && !has_property::<Raft>("Election safety"));
        assert!(has_milestone(&CODE, "leader elected") && !has_milestone(&CODE, "world.cut"));
        assert!(has_sentence(&CODE, "world.cut") && !has_sentence(&CODE, "world.cutt"));
        assert!(has_byzantine_fault::<Pbft>("silent") && !has_byzantine_fault::<Raft>("silent"));
    }

    #[test]
    fn commands_have_only_their_own_arguments() {
        let write = command::<Raft>("write");
        assert!(write.is_some() && command::<Raft>("wirte").is_none());
        assert!(!lacks_argument(write, "value") && lacks_argument(write, "valeu"));
        assert!(takes_node(write, "to") && !takes_node(write, "key"));
        assert!(lacks_argument(command::<Raft>("timeout-now"), "to"));
    }
}
