//! `netsplit exam`: question sheets and solutions, with other numbers for every student.

use netsplit::draw::practice::{Sheets, html, json, markdown, moodle};
use netsplit::practice::plan::{self, POINTS, Plan, VARIANTS};
use netsplit::practice::{Exam, Level, kinds};
use netsplit::scenario::route::DEFAULT_SEED;
use netsplit_text::tr;
use std::fmt::Write;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub struct Args {
    /// The exercises, separated by commas. Write each as `KIND`, `KIND:LEVEL` or `KIND:LEVEL:POINTS`; `all` stands for every kind
    #[arg(long, value_name = "LIST")]
    kinds: Option<String>,
    /// The level for kinds listed without one: 1 (recognise), 2 (apply) or 3 (construct). List several to get an exercise at each level
    #[arg(
        long,
        visible_alias = "level",
        value_name = "LIST",
        value_delimiter = ',',
        default_value = "2",
        requires = "kinds"
    )]
    levels: Vec<String>,
    /// What an exercise is worth if it's listed without points [default: 4, 6 or 8, depending on the level]
    #[arg(long, value_name = "N", requires = "kinds")]
    points: Option<String>,
    /// How many variants of the exam to make
    #[arg(long, value_name = "N", default_value = "1", requires = "kinds")]
    variants: String,
    /// Determines the numbers in every exercise. Keep it secret: anyone who knows it can print the solutions
    #[arg(long, requires = "kinds")]
    seed: Option<u64>,
    /// The title at the top of each sheet
    #[arg(long, default_value = "", hide_default_value = true, requires = "kinds")]
    title: String,
    /// Instructions for students, printed below the title [default: a rule for partial credit]
    #[arg(long, value_name = "TEXT", default_value = "", hide_default_value = true, requires = "kinds")]
    instructions: String,
    /// Lays out HTML question sheets for double-sided printing: one exercise per page, and an even number of pages per variant
    #[arg(long, requires = "kinds")]
    double_sided: bool,
    /// The output format
    #[arg(long, value_enum, default_value = "markdown", conflicts_with_all = ["json", "output"], requires = "kinds")]
    format: Format,
    /// Short for `--format json`
    #[arg(long, conflicts_with = "output", requires = "kinds")]
    json: bool,
    /// Prints only these sheets, as Markdown or HTML [default: the questions, then the solutions]
    #[arg(long, value_enum, conflicts_with_all = ["json", "output"], requires = "kinds")]
    only: Option<Only>,
    /// Writes every format into this folder, with questions and solutions in separate files
    #[arg(long, short, value_name = "FOLDER", requires = "kinds")]
    output: Option<PathBuf>,
    /// The address where your students open Netsplit, used in links to the online exercises
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true, requires = "kinds")]
    site: String,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Format {
    Markdown,
    /// A page to print from a browser
    Html,
    Json,
    /// Moodle XML, to import into a question bank
    Moodle,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Only {
    Questions,
    /// The answer key: the correct answers without the working
    Key,
    Solutions,
}

/// Makes the exam; without `--kinds`, lists the kinds.
pub fn exam(args: &Args) -> Result<String, String> {
    let Some(kinds) = &args.kinds else { return Ok(list()) };
    let plan = read_plan(kinds, args).map_err(|why| why.to_string())?;
    let exam = Exam::of(&plan).ok_or("no exercise was found for this seed. Try another seed")?;
    if args.seed.is_none() {
        crate::say::complain(
            "netsplit: without --seed, anyone can print the solutions. For a real exam, use a long random number as the seed",
        );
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
        Format::Moodle => Ok(moodle(&exam)),
    }
}

fn read_plan(kinds: &str, args: &Args) -> Result<Plan, plan::PlanError> {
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
        seed: args.seed.unwrap_or(DEFAULT_SEED),
    })
}

fn write_all(folder: &Path, plan: &Plan, exam: &Exam, site: &str) -> Result<String, String> {
    let mut files =
        vec![("exam.json".to_owned(), json(plan, exam, site)), ("moodle.xml".to_owned(), moodle(exam))];
    for sheets in [Sheets::Questions, Sheets::Key, Sheets::Solutions] {
        files.push((format!("{}.html", sheets.file_stem()), html(exam, &[sheets], site)));
        files.push((format!("{}.md", sheets.file_stem()), markdown(exam, &[sheets], site)));
    }
    let cannot = |path: &Path, why| format!("cannot write {}: {why}", path.display());
    std::fs::create_dir_all(folder).map_err(|why| cannot(folder, why))?;
    let mut out = String::new();
    for (name, text) in files {
        let path = folder.join(name);
        std::fs::write(&path, text).map_err(|why| cannot(&path, why))?;
        let _ = writeln!(out, "{}", path.display());
    }
    let _ = writeln!(out, "\nThis exam in the browser, with its solutions: {site}{}", plan.address());
    let _ = writeln!(out, "Similar exercises for your class to practise: {site}{}", plan.mock_worksheet());
    Ok(out)
}

fn list() -> String {
    let mut out = String::new();
    for kind in kinds::ALL {
        let _ = writeln!(out, "{}: {}", kind.id, tr(kind.title));
        for (level, about) in Level::ALL.into_iter().zip(kind.levels) {
            let _ = writeln!(out, "  {}  {}", level.number(), tr(about));
        }
    }
    let example: Vec<&str> = kinds::ALL.iter().take(2).map(|kind| kind.id).collect();
    out + &format!(
        "\nFor example: netsplit exam --kinds {} --variants 30 --seed 2027 --output exam\n",
        example.join(",")
    )
}
