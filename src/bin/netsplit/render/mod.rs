//! `netsplit render`.

mod args;
mod format;
#[cfg(feature = "raster")]
mod raster;
mod steps;

pub use args::Args;

use crate::common::{check_reached, parse_time};
use crate::extras::logs::log_figure;
use crate::output::write_whole;
use crate::{progress, say};
use args::Theme;
use format::{FONT, Format};
use netsplit_catalogue::resolve;
use netsplit_catalogue::route::{self, Route};
use netsplit_draw::diagram::mermaid;
use netsplit_draw::export::animation::AnimatedSvg;
use netsplit_draw::export::{self, FigureContent, SvgFile, markdown};
use netsplit_draw::snippet::folder_of;
use netsplit_draw::stage::content::look::Highlights;
use netsplit_engine::player::{Player, Setup};
use netsplit_engine::scenario::Scenario;
use netsplit_lesson_format::Lesson;
use netsplit_lessons::animation::{Animation, AnimationError, Source};
use netsplit_lessons::example::{Playthrough, rewrite};
use netsplit_lessons::figure::Figure;
use netsplit_sim::{Micros, When};
use std::path::Path;

/// Draws a figure, and returns the text to print: the figure itself, unless it goes to a file.
pub fn render(args: &Args) -> Result<String, String> {
    let output = args.output.as_deref().filter(|path| path.as_os_str() != "-");
    if let Some(folder) = output.filter(|_| args.steps) {
        return steps::write(args, folder);
    }
    let format = output.map_or(Ok(Format::Svg), Format::of)?;
    if args.theme == Theme::Auto && format != Format::Svg {
        return Err(
            "only an SVG can follow the reader's theme. Choose --theme light or --theme dark".to_owned()
        );
    }
    if args.animate || format == Format::Gif {
        return animate(args, output, format);
    }
    if let Some(path) = output.filter(|_| format == Format::Mermaid) {
        write_whole(path, mermaid(args)?.as_bytes())?;
        return Ok(String::new());
    }
    let figure = themed(still(args)?, args);
    let Some(path) = output else { return Ok(figure.with_font(FONT).svg) };
    write_whole(path, &format.encode_still(figure)?)?;
    Ok(String::new())
}

fn themed(figure: SvgFile, args: &Args) -> SvgFile {
    if args.theme == Theme::Auto { export::follow_colour_scheme(figure) } else { figure }
}

fn still(args: &Args) -> Result<SvgFile, String> {
    if let Some(path) = args.which.log_file() {
        if args.changes_parts() {
            return Err(
                "--hide, --names, --sites and the parts of --show need a lab or an example, not a log"
                    .to_owned(),
            );
        }
        if args.from.is_some() != args.until.is_some() {
            return Err("the diagram of a log needs both --from and --until".to_owned());
        }
        return log_figure(args, path, &args.log);
    }
    if let Some(runs) = args.which.comparison() {
        return comparison(args, runs);
    }
    let (scenario, light) = run(args, args.content() == Some(FigureContent::Diagram))?;
    lab_figure(args, scenario, light)
}

fn mermaid(args: &Args) -> Result<String, String> {
    if args.which.log_file().is_some() || args.which.comparison().is_some() {
        return Err("Mermaid needs one run of a lab, not a log or a comparison. Write an SVG".to_owned());
    }
    if args.content().is_some_and(|content| content != FigureContent::Diagram) {
        return Err("Mermaid can only show the diagram. Leave out --show, or write an SVG".to_owned());
    }
    let (scenario, light) = run(args, true)?;
    let (player, figure) = player(args, scenario)?;
    let span = args.span()?;
    if span.is_some_and(|(from, until)| from >= until) {
        return Err(export::FigureError::Span.to_string());
    }
    Ok(mermaid::write(&player, &figure.highlights(light), span))
}

/// Returns the run up to the instant to draw, and what an example shows of it there.
fn run(args: &Args, is_diagram: bool) -> Result<(Scenario, Highlights), String> {
    let (option, time) = match (&args.at, &args.until) {
        (None, Some(until)) if is_diagram => ("--until", Some(until.as_str())),
        (at, _) => ("--at", at.as_deref()),
    };
    let mut scenario = args.which.until(option, time)?;
    // As in an animation, a lab's name alone stands for the scenario that it opens with.
    if is_diagram
        && time.is_none()
        && args.from.is_none()
        && args.which.is_bare_lab()
        && let Ok(Route::Lab(opening)) = route::parse(&format!("#/{}", scenario.lab))
    {
        scenario = Scenario { shown: When::after_all_events_at(crate::common::end(&opening)), ..*opening };
    }
    let light = match args.which.example()? {
        Some(lesson) => highlights_at(lesson, scenario.shown.at)?,
        None => Highlights::default(),
    };
    Ok((scenario, light))
}

/// Returns what an example hides or points at in the step that includes the time `at`.
fn highlights_at(lesson: Lesson, at: Micros) -> Result<Highlights, String> {
    let mut playthrough = Playthrough::new(lesson).map_err(|finding| finding.why)?;
    while !playthrough.advance().map_err(|finding| finding.why)? {}
    let ends = playthrough.ends();
    let step = ends.instants().rposition(|end| end.at == at).or(ends.instants().position(|end| end.at > at));
    let all = playthrough.highlights();
    Ok(step.map_or(all.last(), |step| all.get(step)).cloned().unwrap_or_default())
}

pub fn lab_figure(args: &Args, scenario: Scenario, light: Highlights) -> Result<SvgFile, String> {
    let (player, figure) = player(args, scenario)?;
    let how =
        args.still_options(if light.is_diagram { FigureContent::Diagram } else { FigureContent::Stage })?;
    export::svg_with(&player, &how, &figure.highlights(light)).map_err(|why| why.to_string())
}

/// Plays a run up to its instant, with the names, the sites and the parts that the options ask for.
fn player(args: &Args, mut scenario: Scenario) -> Result<(Player, Figure), String> {
    progress::begin("recording the run");
    let mut setup = setup_of(&scenario)?;
    let figure = args.figure(&mut setup)?;
    scenario.settings = setup.settings;
    let (mut player, _) = resolve::player(&scenario).map_err(|why| why.to_string())?;
    check_reached(player.world(), scenario.shown, "--at")?;
    // If the run got stuck, the moment of the error can still be drawn, but no later moment can.
    if player.world().when().at < scenario.shown.at
        && let Some(why) = player.world().stuck_explanation()
    {
        return Err(why);
    }
    figure.apply_to_player(&mut player);
    Ok((player, figure))
}

fn setup_of(scenario: &Scenario) -> Result<Setup, String> {
    Ok(Setup::from_scenario(resolve::check(scenario).map_err(|why| why.to_string())?, scenario))
}

fn first_setup(lesson: &Lesson) -> Result<Setup, String> {
    Ok(netsplit_lessons::player(lesson).map_err(|why| why.to_string())?.current_branch().setup.clone())
}

fn comparison(args: &Args, runs: [Scenario; 2]) -> Result<SvgFile, String> {
    let how = args.options(FigureContent::Stage)?;
    if how.what != FigureContent::Stage || args.which.has_changes() {
        return Err("a comparison shows its two stages as the link has them. Leave out --show, --seed, --set and --scenario".to_owned());
    }
    let at =
        args.at.as_deref().map(|text| parse_time("--at", text)).transpose()?.map(When::after_all_events_at);
    let end = When::after_all_events_at(runs.iter().map(crate::common::end).max().unwrap_or_default());
    let [left, right] = runs.map(|run| {
        let saved = Some(run.shown).filter(|shown| *shown != When::default());
        player(args, Scenario { shown: at.or(saved).unwrap_or(end), run_check: None, ..run })
    });
    let (left, figure) = left?;
    Ok(export::comparison([&left, &right?.0], &how, &figure.highlights(Highlights::default())))
}

/// Draws an animation, and returns the text to print: the SVG, or else the Markdown that shows the file.
fn animate(args: &Args, output: Option<&Path>, format: Format) -> Result<String, String> {
    let how = args.options_without_span(FigureContent::Stage);
    format.check_animation(&how)?;
    let (source, figure) = source(args)?;
    let mut animation =
        Animation::new(&source, &figure, &Highlights::default(), &how).map_err(|why| with_options(&why))?;
    let title = animation.title();
    progress::begin_counted("drawing", "frames", Some(animation.frame_count() as u64));
    let bytes = if format == Format::Gif {
        format::gif(animation, &how)?
    } else {
        let mut svg = AnimatedSvg::default();
        for frame in animation.by_ref() {
            svg.add(frame);
            progress::advance(1);
        }
        let svg = animation.finish_svg(svg, args.theme == Theme::Auto).with_font(FONT).svg;
        if output.is_none() {
            return Ok(svg);
        }
        svg.into_bytes()
    };
    let path = output.expect("only a file's name can choose GIF");
    write_whole(path, &bytes)?;
    Ok(markdown_for(&title, path, &args.site, &source.address()))
}

/// Says which options choose the start and the end, if an error asks for those.
fn with_options(why: &AnimationError) -> String {
    match why {
        AnimationError::Empty | AnimationError::RunTooLong(_) => format!("{why}, with --from and --until"),
        AnimationError::NoRoom => format!("{why}, with --width and --height"),
        _ => why.to_string(),
    }
}

/// Returns what to animate, with every option that changes the run or its names built in, and what to show of it.
fn source(args: &Args) -> Result<(Source, Figure), String> {
    if args.which.log_file().is_some() || args.which.comparison().is_some() {
        return Err(
            "a log or a comparison can only be drawn as a still. Leave out --animate, and write SVG or PNG"
                .to_owned(),
        );
    }
    let mut scenario = args.which.scenario()?;
    let end =
        args.until.as_deref().map(|text| ("--until", text)).or(args.at.as_deref().map(|text| ("--at", text)));
    if let Some(lesson) = args.which.example()? {
        if end.is_some() || args.from.is_some() {
            return Err(
                "an example is animated from its first step to its last. Leave out --at, --from and --until"
                    .to_owned(),
            );
        }
        let figure = args.figure(&mut first_setup(&lesson)?)?;
        let mut text = args.which.example_text()?;
        if args.which.has_changes() || !figure.given.is_empty() {
            text = rewrite::with_start(&text, &lesson, &figure.given);
        }
        return Ok((Source::example(&text), figure));
    }
    if args.which.is_bare_lab()
        && let Ok(Route::Lab(opening)) = route::parse(&format!("#/{}", scenario.lab))
    {
        scenario = *opening;
    }
    let from = args.from.as_deref().map(|text| parse_time("--from", text)).transpose()?;
    let end = end.map(|(option, text)| parse_time(option, text)).transpose()?.map(When::after_all_events_at);
    let until = end.or(Some(scenario.shown).filter(|shown| shown.at > 0));
    let figure = args.figure(&mut setup_of(&scenario)?)?;
    scenario.settings.give(figure.given.iter().cloned());
    Ok((Source::Run { scenario: Box::new(scenario), from, until }, figure))
}

fn markdown_for(title: &str, file: &Path, site: &str, address: &str) -> String {
    let live = format!("{}/{address}", folder_of(site).trim_end_matches('/'));
    if !markdown::is_public(&live) {
        say::complain(
            "The picture doesn't link to the live run, because there is no public address. If you have one, give it with --site.",
        );
    }
    markdown::picture(title, &file.to_string_lossy().replace('\\', "/"), Some(&live)) + "\n"
}
