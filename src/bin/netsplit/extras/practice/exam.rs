//! `netsplit exam`: question sheets and solutions, with different numbers for each student.

use crate::common::SITE;
use netsplit_practice::draw::{Sheets, html, json, markdown, moodle};
use netsplit_practice::plan::{self, POINTS, Plan, VARIANTS};
use netsplit_practice::{Exam, Level, kinds};
use netsplit_text::{t, tr};
use std::fmt::Write;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// The seeds that are picked at random have 15 digits, like the page's. Nobody can try them all.
const SECRET_SEEDS: Range<u64> = 10_u64.pow(14)..10_u64.pow(15);
const JSON_NAME: &str = "exam.json";

const EXAMPLES: &str = "\
Examples:
  # List the kinds of exercise
  netsplit exam

  # Print a worksheet with an easy and a medium exercise on vector clocks
  netsplit exam --kinds vector-clocks --levels 1,2 --seed 42 --only questions

  # Write 30 variants of an exam to the folder `exam`
  netsplit exam --kinds elections:2:10,ring:1 --variants 30 --output exam";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// Comma-separated list of exercises, each written as `KIND`, `KIND:LEVEL` or `KIND:LEVEL:POINTS`.
    ///
    /// Use `all` to include every kind of exercise. An exam can have up to 100 exercises. Leave out this
    /// option to see the available kinds.
    #[arg(long, value_name = "LIST")]
    kinds: Option<String>,
    /// Comma-separated list of difficulty levels: 1 (recognise), 2 (apply) or 3 (construct).
    ///
    /// The exam includes each kind of exercise once at every level that you list. To override this for one
    /// kind, write it as `KIND:LEVEL` in --kinds.
    #[arg(
        long,
        visible_alias = "level",
        value_name = "LIST",
        value_delimiter = ',',
        default_value = "2",
        requires = "kinds"
    )]
    levels: Vec<String>,
    /// Points per exercise, from 3 to 100 [default: 4 at level 1, 6 at level 2, 8 at level 3]
    ///
    /// To override this for one exercise, write it as `KIND:LEVEL:POINTS` in --kinds.
    #[arg(long, value_name = "N", requires = "kinds")]
    points: Option<String>,
    /// Number of exam variants to generate, from 1 to 300.
    ///
    /// All variants have the same kinds of exercise, but the numbers in the questions differ.
    #[arg(long, value_name = "N", default_value = "1", requires = "kinds")]
    variants: String,
    /// Random seed from which the questions are generated [default: a random one, which is printed]
    ///
    /// The same seed gives the same exam again. Anyone who knows it can print the solutions, so keep it secret.
    #[arg(long, value_name = "SEED", requires = "kinds")]
    seed: Option<u64>,
    /// Title at the top of each sheet [default: Distributed systems]
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true, requires = "kinds")]
    title: String,
    /// Instructions to print below the title [default: an explanation of how answers are marked]
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true, requires = "kinds")]
    instructions: String,
    /// Lay out the HTML question sheets for double-sided printing.
    ///
    /// Each exercise gets its own page, and each variant is padded to an even number of pages so that two
    /// students never share a sheet of paper.
    #[arg(long, requires = "kinds")]
    double_sided: bool,
    /// Format in which to print the exam to standard output.
    #[arg(long, value_enum, default_value = "markdown", conflicts_with_all = ["json", "output"], requires = "kinds")]
    format: Format,
    /// Print the exam as JSON (same as `--format json`).
    #[arg(long, conflicts_with = "output", requires = "kinds")]
    json: bool,
    /// Print only one part of the exam (requires Markdown or HTML) [default: questions and solutions]
    #[arg(
        long,
        value_enum,
        value_name = "SHEETS",
        conflicts_with_all = ["json", "output"],
        requires = "kinds"
    )]
    only: Option<Only>,
    /// Save the exam to this folder in all supported formats instead of printing it.
    ///
    /// The questions, the answer key and the solutions are each saved as HTML and as Markdown. The whole exam
    /// is also saved as `exam.json` and `moodle.xml`. The folder is created if necessary.
    #[arg(long, short, value_name = "FOLDER", requires = "kinds")]
    output: Option<PathBuf>,
    /// URL of the Netsplit site that your students use; links in the output will start with it.
    #[arg(long, value_name = "URL", default_value = SITE, hide_default_value = SITE.is_empty(), requires = "kinds")]
    site: String,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    /// A Markdown document.
    Markdown,
    /// A web page, ready to print from a browser.
    Html,
    /// Questions, solutions and the seed, for other programs to read.
    Json,
    /// Questions and solutions in Moodle XML, to import into a question bank.
    Moodle,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Only {
    /// The question sheets for the students.
    Questions,
    /// The answer key for quick marking: the correct answers without the working.
    Key,
    /// Worked solutions, each with a link to its exercise.
    Solutions,
}

/// Generates the exam or, without `--kinds`, lists the kinds of exercise.
pub fn exam(args: &Args) -> Result<String, String> {
    let Some(kinds) = &args.kinds else { return Ok(list()) };
    let seed = args.seed.map_or_else(|| secret_seed(args), Ok)?;
    let plan = read_plan(kinds, seed, args).map_err(|why| why.to_string())?;
    crate::progress::begin(format!("generating {} variants", plan.variants));
    let exam = Exam::of(&plan).ok_or("no exercise was found for this seed. Try another seed")?;
    if args.seed.is_none() {
        crate::say::complain(format_args!(
            "netsplit: to get this exam or its solutions again, add `--seed {seed}`. Keep that number secret"
        ));
    }
    let site = &args.site;
    if let Some(folder) = &args.output {
        return write_all(folder, &plan, &exam, site);
    }
    let sheets: &[Sheets] = match args.only {
        None => &[Sheets::Questions, Sheets::Solutions],
        Some(Only::Questions) => &[Sheets::Questions],
        Some(Only::Key) => &[Sheets::Key],
        Some(Only::Solutions) => &[Sheets::Solutions],
    };
    match if args.json { Format::Json } else { args.format } {
        Format::Markdown => Ok(markdown(&exam, sheets, site)),
        Format::Html => Ok(html(&exam, sheets, site)),
        _ if args.only.is_some() => {
            Err("JSON and Moodle files always contain both questions and solutions. Leave out --only"
                .to_owned())
        }
        Format::Json => Ok(json(&plan, &exam, site)),
        Format::Moodle => Ok(moodle(&exam, site)),
    }
}

fn secret_seed(args: &Args) -> Result<u64, String> {
    // The earlier exam might have been handed out, and its solutions would be gone.
    if let Some(folder) = args.output.as_ref().filter(|folder| folder.join(JSON_NAME).exists()) {
        return Err(format!(
            "{} already holds an exam. Choose another folder or, to replace the exam, give a --seed",
            folder.display()
        ));
    }
    let random =
        getrandom::u64().map_err(|why| format!("cannot pick a random seed: {why}. Give a --seed"))?;
    Ok(SECRET_SEEDS.start + random % (SECRET_SEEDS.end - SECRET_SEEDS.start))
}

fn read_plan(kinds: &str, seed: u64, args: &Args) -> Result<Plan, plan::PlanError> {
    let levels: Vec<Level> =
        args.levels.iter().map(|level| plan::parse_level(level)).collect::<Result<_, _>>()?;
    let points =
        args.points.as_ref().map(|points| plan::parse_number("--points", points, POINTS)).transpose()?;
    let mut items = plan::parse_items(kinds, &levels)?;
    for item in &mut items {
        item.points = item.points.or(points);
    }
    let variants = plan::parse_number("--variants", &args.variants, VARIANTS)?;
    Ok(Plan {
        title: args.title.clone(),
        instructions: args.instructions.clone(),
        is_double_sided: args.double_sided,
        items,
        variants,
        seed,
    })
}

fn write_all(folder: &Path, plan: &Plan, exam: &Exam, site: &str) -> Result<String, String> {
    let mut files = vec![
        (folder.join(JSON_NAME), json(plan, exam, site)),
        (folder.join("moodle.xml"), moodle(exam, site)),
    ];
    for sheets in [Sheets::Questions, Sheets::Key, Sheets::Solutions] {
        files.push((folder.join(format!("{}.html", sheets.file_stem())), html(exam, &[sheets], site)));
        files.push((folder.join(format!("{}.md", sheets.file_stem())), markdown(exam, &[sheets], site)));
    }
    std::fs::create_dir_all(folder).map_err(|why| format!("cannot write {}: {why}", folder.display()))?;
    crate::output::write_all(&files)?;
    let mut out = String::new();
    for (path, _) in files {
        let _ = writeln!(out, "{}", path.display());
    }
    let _ =
        writeln!(out, "\n{}: {site}{}", t!("This exam in the browser, with its solutions"), plan.address());
    let _ = writeln!(
        out,
        "{}: {site}{}",
        t!("Similar exercises for your class to practise"),
        plan.mock_worksheet()
    );
    Ok(out)
}

fn list() -> String {
    let mut out = String::new();
    let safety = (t!("safety-LAB, for example safety-raft"), &kinds::safety::kinds()[0]);
    for (id, kind) in kinds::ALL.iter().map(|kind| (kind.id, *kind)).chain([safety]) {
        let _ = writeln!(out, "{id}: {}", tr(kind.title));
        for (level, about) in Level::ALL.into_iter().zip(kind.levels) {
            let _ = writeln!(out, "  {}  {}", level.number(), tr(about));
        }
    }
    let example: Vec<&str> = kinds::ALL.iter().take(2).map(|kind| kind.id).collect();
    out + &format!(
        "\n{}: netsplit exam --kinds {} --variants 30 --output exam\n",
        t!("For example"),
        example.join(",")
    )
}
