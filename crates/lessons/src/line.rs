//! Parses an input line from an embedding page. A role in the line stands for the nodes that currently hold
//! it.

use super::moves::ActionError;
use super::roles;
use netsplit_engine::controls::requests::main_work;
use netsplit_engine::controls::splits::suggested_splits;
use netsplit_engine::player::Player;
use netsplit_engine::scenario::given_names::{parse_inputs, with_short_names};
use netsplit_engine::scenario::text::NODE_ACTIONS;
use netsplit_lesson_format::{Phrase, Piece, Role, phrase, tidy};
use netsplit_sim::Input;
use netsplit_text::tr;

/// Parses a line such as `kill leader`, `cut {leader} {follower} | others` or `n3 write key=x value=5`.
///
/// # Errors
/// Fails if no node holds a named role, or if the line isn't a valid input.
pub fn read(line: &str, player: &Player) -> Result<Vec<Input>, ActionError> {
    let names = player.node_names();
    // A given name would otherwise be taken for a role.
    let line = with_short_names(&tidy(line), player.world());
    let takes_nodes = line.split_whitespace().next().is_some_and(|verb| NODE_ACTIONS.contains(&verb));
    // A cut with only one side separates those nodes from all the others.
    let is_one_sided = line.trim().starts_with("cut") && !line.contains('|');
    let line = if is_one_sided { format!("{line} | others") } else { line };
    // The last word of `byzantine r0 silent` is a behaviour, not a role.
    let (line, behaviour) = match line.trim().rsplit_once(' ') {
        Some((start, word)) if start.starts_with("byzantine ") && may_be_role(word) => (start, word),
        _ => (line.as_str(), ""),
    };

    let mut pieces = Phrase::new();
    for piece in phrase(line.trim())? {
        match piece {
            Piece::Text(words) if takes_nodes => pieces.extend(bare_roles(&words, names)),
            piece => pieces.push(piece),
        }
    }
    let text = roles::fill(&pieces, player, &[])?;
    Ok(parse_inputs(player.lab(), player.world(), format!("{text} {behaviour}").trim())?)
}

/// Like [`read`], but also accepts `press` for the main button, and `split LABEL` for a suggested partition.
///
/// # Errors
/// Tells a lab's author why the line isn't possible now.
pub fn read_with_buttons(line: &str, player: &Player) -> Result<Vec<Input>, String> {
    if line == "press" {
        return Ok(vec![main_work(player).ok_or("there is no main button")?.input]);
    }
    let Some(label) = line.strip_prefix("split ") else {
        return read(line, player).map_err(|why| why.to_string());
    };
    let (labels, mut inputs): (Vec<_>, Vec<_>) = suggested_splits(player).into_iter().unzip();
    let place = labels.iter().position(|offered| offered == tr(label));
    Ok(inputs.swap_remove(place.ok_or_else(|| format!("the splits on offer are: {}", labels.join("; ")))?))
}

/// Finds roles written without braces. Any alphabetic word that isn't an action or a node's name is treated
/// as a role.
fn bare_roles(words: &str, names: &[String]) -> Phrase {
    let piece = |word: &str| match word {
        "others" => Piece::Role(Role::Others),
        _ if may_be_role(word) && !names.iter().any(|name| name == word) => {
            Piece::Role(Role::One(word.to_owned(), 1))
        }
        _ => Piece::Text(word.to_owned()),
    };
    let mut phrase = Phrase::new();
    for (i, word) in words.split(' ').enumerate() {
        if i > 0 {
            phrase.push(Piece::Text(" ".to_owned()));
        }
        phrase.push(piece(word));
    }
    phrase
}

/// Returns whether `word` could be a role. Roles contain only letters and hyphens, whereas node names contain
/// digits.
fn may_be_role(word: &str) -> bool {
    let letters = !word.is_empty() && word.chars().all(|letter| letter.is_alphabetic() || letter == '-');
    letters && !NODE_ACTIONS.contains(&word)
}

#[cfg(test)]
mod tests {
    use super::read;
    use netsplit_catalogue::labs;
    use netsplit_engine::lab::Settings;
    use netsplit_engine::player::{Player, Setup};
    use netsplit_sim::{Input, NodeId};

    #[test]
    fn a_byzantine_behaviour_is_not_taken_for_a_role() {
        let lab = labs::find("pbft").expect("it exists"); // tidy-ok: a test
        let player = Player::new(Setup::new(lab, Settings::new(), 1)).expect("the lab as it is");
        assert!(matches!(
            read("byzantine r0 silent", &player).as_deref(),
            Ok([Input::Byzantine(NodeId(0), _)])
        ));
    }

    #[test]
    fn a_role_is_named_by_its_id_or_its_wording() {
        let lab = labs::find("placement").expect("it exists"); // tidy-ok: a test
        let player = Player::new(Setup::new(lab, Settings::new(), 1)).expect("the lab as it is");
        for line in ["kill outside", "kill spare"] {
            assert_eq!(read(line, &player).ok(), Some(vec![Input::Crash(NodeId(6))]), "{line}");
        }
    }

    #[test]
    fn a_role_resolves_to_the_node_that_has_it() {
        let lab = labs::all()[0];
        let mut player = Player::new(Setup::new(lab, Settings::new(), 1)).expect("the lab as it is");
        let nobody = read("kill leader", &player).unwrap_err().to_string();
        assert_eq!(nobody, "there is no leader right now");
        player.seek_time(1_000_000);
        let leader = player.frame().nodes.iter().position(|node| node.glyph.role.id() == "leader");
        let leader = NodeId(leader.expect("one leads after a second") as u16);
        for line in ["kill leader", "kill {leader}", " kill  leader "] {
            assert_eq!(
                read(line, &player).map_err(|why| why.to_string()),
                Ok(vec![Input::Crash(leader)]),
                "{line}"
            );
        }
        let cut = read("cut leader | others", &player).map_err(|why| why.to_string());
        assert_eq!(read("cut leader", &player).map_err(|why| why.to_string()), cut);
        let name = &player.node_names()[leader.index()];
        assert_eq!(read(&format!("cut {name} | others"), &player).map_err(|why| why.to_string()), cut);
        let Ok([Input::Cut { sides, one_way: false }]) = cut.as_deref() else { panic!("{cut:?}") };
        assert!(sides[0].iter().eq([leader]) && sides[1].len() == player.node_names().len() - 1, "{sides:?}");
        assert_eq!(
            read("restart crashed", &player).unwrap_err().to_string(),
            "there is no crashed node right now"
        );
        player.act(&Input::Crash(leader)).expect("it is up");
        assert_eq!(
            read("restart crashed", &player).map_err(|why| why.to_string()),
            Ok(vec![Input::Restart(leader)])
        );
        for (line, found, remedy) in [
            ("kill n9", "`n9`", "n1, n2, n3, n4, n5, c1, c2"),
            ("kill {}", "`{}`", "`{leader}` or `{follower 2}`; for a plain brace, write `{{`"),
            ("", "empty", "`kill n1`"),
        ] {
            let why = read(line, &player).unwrap_err().to_string();
            assert!(why.contains(found) && why.contains(remedy), "{line}: {why}");
        }
    }
}
