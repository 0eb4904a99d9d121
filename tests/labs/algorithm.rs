//! Checks that a lab's pseudocode and its handlers agree.

use netsplit_engine::lab::Lab;
use netsplit_engine::player::Player;
use netsplit_lab_folders::{folder_of, labs};
use netsplit_lesson_format::algorithm::{Algorithm, Line, LineKind, Variant, plain, spans};
use netsplit_lessons::algorithm::{
    Follower, Use, example_runs, executions_of, find_use, has_run, listing, settings_of,
};
use netsplit_lessons::recipe;
use netsplit_sim::When;
use netsplit_test_kit::live::at_opening;
use std::collections::BTreeSet;

/// The most lines that a variant shows before the reader unfolds a section.
const UNFOLDED_LINES_MAX: usize = 36;
/// The most characters in a line, which then takes two rows of the side panel.
const LINE_LENGTH_MAX: usize = 80;

pub fn algorithm_of(id: &str) -> Algorithm<'static> {
    let file = folder_of(id).algorithm();
    let text = std::fs::read_to_string(&file).unwrap_or_else(|why| panic!("{}: {why}", file.display()));
    Algorithm::read(text.leak()).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

pub fn every_line_is_reached_by_some_run(lab: &'static Lab) {
    let algorithm = algorithm_of(lab.about.id);
    for example in &algorithm.examples {
        assert_eq!(recipe::read(lab, example).err(), None);
    }
    let mut unreached: Vec<(usize, &Line)> =
        algorithm.lines.iter().enumerate().filter(|(_, line)| line.kind == LineKind::Statement).collect();
    for (executions, world) in example_runs(&algorithm, lab).iter().filter_map(|run| executions_of(lab, run))
    {
        let setting = settings_of(lab, &*world);
        unreached.retain(|(index, line)| {
            let mut reporting = executions
                .iter()
                .filter(|it| line.id.is_none_or(|id| it.lines.iter().any(|ran| ran.id == id)));
            !reporting.any(|execution| has_run(&algorithm, *index, execution, &setting))
        });
        if unreached.is_empty() {
            return;
        }
    }
    let texts: Vec<&str> = unreached.iter().map(|(_, line)| line.text).collect();
    panic!("no scene reaches these lines, so they need `ran!` or an `example:`: {texts:#?}");
}

pub fn handlers_report_only_known_lines_with_their_values_and_leave_the_run_unchanged(lab: &'static Lab) {
    // Labs that share a folder also share their handlers.
    let sharing = labs().into_iter().filter(|other| other.path == folder_of(lab.about.id).path);
    let lines: Vec<Line> = sharing.flat_map(|other| algorithm_of(&other.id).lines).collect();
    let mut reports = BTreeSet::new();
    for mut run in example_runs(&algorithm_of(lab.about.id), lab) {
        let Some((executions, world)) = executions_of(lab, &run) else { continue };
        reports.extend(executions.iter().flat_map(|it| &it.lines).map(|ran| (ran.id, ran.values.len())));
        let mut unobserved = lab.build(&run.settings, run.seed).expect("it was built before");
        run.shown = When { events: world.when().events, ..run.shown };
        run.play(&mut *unobserved, None);
        assert_eq!(unobserved.digest(), world.digest(), "{:?}", run.scene);
        assert_eq!(unobserved.run_hash(), world.run_hash(), "{:?}", run.scene);
    }
    let placeholders =
        |line: &Line| spans(line.text).iter().filter_map(|span| span.value).max().map_or(0, |n| n + 1);
    reports.retain(|(id, values)| {
        lines.iter().filter(|line| line.id == Some(id)).map(placeholders).max() != Some(*values)
    });
    assert!(reports.is_empty(), "no line has this id and number of values: {reports:?}");
}

pub fn every_rule_has_its_line(lab: &'static Lab) {
    let lines = algorithm_of(lab.about.id).lines;
    let with_line: BTreeSet<&str> = lines.iter().filter_map(|line| line.rule).collect();
    assert_eq!(with_line, lab.params().filter(|param| param.rule).map(|param| param.key).collect());
    let stray = lines
        .iter()
        .find(|line| line.rule.is_none() && (line.text.contains("~~") || line.text.contains("++")));
    assert_eq!(stray, None, "only a rule can strike out or insert words");
}

pub fn every_variant_is_about_a_screen_long_and_together_they_show_every_line(lab: &'static Lab) {
    let mut algorithm = algorithm_of(lab.about.id);
    if algorithm.variants.is_empty() {
        algorithm.variants.push(Variant { title: lab.about.title, settings: Vec::new() });
    }
    let mut printed = BTreeSet::new();
    for variant in &algorithm.variants {
        let mut unfolded = 0;
        let mut is_in_fold = false;
        let mut ids = BTreeSet::new();
        for (index, line) in algorithm.shown(&|key| variant.setting(key)) {
            if let LineKind::Heading { is_folded } = line.kind {
                is_in_fold = is_folded;
            }
            unfolded += usize::from(!is_in_fold);
            printed.insert(index);
            assert!(
                line.id.is_none_or(|id| ids.insert(id)),
                "{}: two lines are {:?}",
                variant.title,
                line.id
            );
        }
        assert!(unfolded <= UNFOLDED_LINES_MAX, "{} has {unfolded} lines", variant.title);
    }
    let is_wrong = |(index, line): &(usize, &Line)| {
        !printed.contains(index) || plain(line.text).chars().count() > LINE_LENGTH_MAX
    };
    let wrong: Vec<&str> =
        algorithm.lines.iter().enumerate().filter(is_wrong).map(|(_, line)| line.text).collect();
    assert!(wrong.is_empty(), "these lines are in no variant, or longer than {LINE_LENGTH_MAX}: {wrong:#?}");
}

pub fn conditions_and_variants_name_real_settings(lab: &'static Lab) {
    let Algorithm { sources, variants, lines, .. } = algorithm_of(lab.about.id);
    let mut settings: Vec<_> = variants.iter().flat_map(|variant| variant.settings.clone()).collect();
    let conditions = lines.iter().map(|line| &line.conditions).chain(sources.iter().map(|it| &it.conditions));
    for condition in conditions.flatten() {
        let is_given = variants.first().is_some_and(|first| !first.setting(condition.key).is_empty());
        assert!(is_given, "the first variant must set `{}`", condition.key);
        settings.extend(condition.values.split(',').map(|value| (condition.key, value)));
    }
    for (key, value) in settings {
        let as_in_links = lab.param(key).and_then(|param| Ok(param.format_plain(param.parse(value)?)));
        assert_eq!(as_in_links.as_deref(), Ok(value), "{key}");
    }
}

pub fn choosing_any_line_leads_to_a_moment_that_marks_it(lab: &'static Lab) {
    let algorithm = algorithm_of(lab.about.id);
    let rows = |player: &Player, aim: When| {
        let mut follower = Follower::default();
        follower.aim_at(aim);
        follower.update(&algorithm, player, None, 0.0);
        listing(&algorithm, player, follower.execution())
            .into_iter()
            .flat_map(|section| section.rows)
            .collect::<Vec<_>>()
    };
    let is_missed = |index: &usize| {
        let mut player = at_opening(lab);
        let when = match find_use(&algorithm, *index, &mut player) {
            Some(Use::Ahead(when)) => when,
            Some(Use::Elsewhere(run)) => {
                player.add_example(&run).expect("the example is valid");
                run.shown
            }
            None => return true,
        };
        player.seek(when);
        !rows(&player, when).iter().any(|row| row.index == *index && row.has_run)
    };
    let shown = rows(&at_opening(lab), When::default()).into_iter().map(|row| row.index);
    let statements = shown.filter(|index| algorithm.lines[*index].kind == LineKind::Statement);
    let missed: Vec<&str> = statements.filter(is_missed).map(|index| algorithm.lines[index].text).collect();
    assert!(missed.is_empty(), "{missed:#?}");
}
