//! Archives, CSV files and the SCORM package.

use super::class::{file, hand_in, mark};
use super::{WEEK_3, homework};
use miniz_oxide::{deflate, inflate};
use netsplit_catalogue::languages;
use netsplit_practice::homework::{Homework, Refusal, csv, scorm};
use rawzip::{CompressionMethod, ZipArchive, ZipArchiveWriter};
use std::collections::BTreeMap;
use std::io::Write;

pub fn zip(files: &[(&str, Vec<u8>)]) -> Vec<u8> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (index, (name, bytes)) in files.iter().enumerate() {
        let (method, packed) = match index % 2 {
            0 => (CompressionMethod::DEFLATE, deflate::compress_to_vec(bytes, 1)),
            _ => (CompressionMethod::STORE, bytes.clone()),
        };
        let (mut entry, config) = archive.new_file(*name).compression_method(method).start().unwrap();
        let mut checksum = config.wrap(std::io::sink());
        checksum.write_all(bytes).unwrap();
        entry.write_all(&packed).unwrap();
        entry.finish(checksum.finish().unwrap().1).unwrap();
    }
    archive.finish().unwrap()
}

#[test]
fn hand_ins_are_found_in_an_archive_of_files_and_web_pages() {
    let it = homework(WEEK_3);
    let link = |id| it.hand_in_address(&hand_in(&it, id, |_, _| true));
    let page = format!("<p><a href=\"{0}\">{0}</a></p>", link("bob").replace('&', "&amp;"));
    let archive = zip(&[
        ("Ann_1_assignsubmission_file/week-3.txt", link("ann").into_bytes()),
        ("Bob_2_assignsubmission_onlinetext/onlinetext.html", page.into_bytes()),
        ("Eve_3_assignsubmission_file/bomb.txt", vec![0; 6 << 20]),
        (
            "Cy_4_assignsubmission_file/notepad.txt",
            format!("\u{feff}{}", link("cy")).encode_utf16().flat_map(u16::to_le_bytes).collect(),
        ),
        ("Eve_3_assignsubmission_file/inner.zip", zip(&[("a.txt", link("eve").into_bytes())])),
        ("__MACOSX/._week-3.txt", vec![1]),
    ]);
    let cut = archive[..archive.len() / 2].to_vec();
    let list = format!("{},\n<{}>.", link("dan"), link("flo")).into_bytes();
    let marking =
        mark(&it, [("all.ZIP", archive), ("cut.zip", cut), ("list", list)].map(|(a, b)| (a.to_owned(), b)));
    let found: Vec<String> = marking.marked().iter().map(|it| it.sources.join(" and ")).collect();
    assert_eq!(
        found,
        [
            "all.ZIP/Ann_1_assignsubmission_file/week-3.txt",
            "all.ZIP/Bob_2_assignsubmission_onlinetext/onlinetext.html",
            "all.ZIP/Cy_4_assignsubmission_file/notepad.txt",
            "list (1)",
            "list (2)"
        ]
    );
    let reasons: Vec<_> = marking.refused().iter().map(|refused| refused.why.clone()).collect();
    assert_eq!(reasons, [Refusal::TooLarge(5), Refusal::Archive, Refusal::Archive]);
}

#[test]
fn an_archive_at_a_long_path_is_unpacked_and_one_student_cannot_flood_it() {
    let it = homework("challenges=raft/same-term");
    let flood: Vec<String> = (0..21).map(|code| format!("hand-in={code}")).collect();
    let honest = hand_in(&it, "ann", |_, _| true).encode();
    let archive = zip(&[("ann.txt", honest.into_bytes()), ("eve.txt", flood.join(" ").into_bytes())]);
    let marking = mark(&it, [("folder/".repeat(40) + "all.zip", archive)]);
    let reasons: Vec<&Refusal> = marking.refused().iter().map(|refused| &refused.why).collect();
    assert_eq!((marking.marked().len(), reasons), (1, vec![&Refusal::TooMany(20)]));
}

#[test]
fn a_students_own_variant_is_not_marked_as_a_worksheet() {
    let it = homework("kinds=elections:1&seed=7");
    let marking =
        mark(&Homework { is_worksheet: true, ..it.clone() }, [file(&it, &hand_in(&it, "ann", |_, _| true))]);
    assert_eq!(marking.refused()[0].why, Refusal::FromOwnVariant);
}

#[test]
fn no_damage_to_an_archive_makes_marking_panic_or_changes_a_mark() {
    let it = homework("challenges=raft/same-term");
    let archive = zip(&[("a.txt", hand_in(&it, "ann", |_, _| true).encode().into_bytes())]);
    for index in 0..archive.len() {
        let mut damaged = archive.clone();
        damaged[index] ^= 0xa5;
        let marking = mark(&it, [("a.zip".to_owned(), damaged)]);
        assert_eq!(marking.marked().len() + marking.refused().len(), 1, "byte {index}");
        assert!(marking.marked().iter().all(|marked| marked.marks.total() == it.worth()), "byte {index}");
    }
}

#[test]
fn the_spreadsheet_keeps_ids_defuses_formulas_and_follows_the_language() {
    let it = homework("kinds=elections:1:6&seed=7");
    let named = |name: &str, id| (name.to_owned(), file(&it, &hand_in(&it, id, |_, part| part > 0)).1);
    let marking =
        mark(&it, [named("a \"b\", c.txt", "00123"), named("@x", "=1+1"), ("=cmd".to_owned(), vec![])]);
    let half = marking.marked()[0].marks.total().number();
    assert!(half.contains('.'), "{half}");
    let wanted = [
        "\u{feff}\"Student ID\",\"Points\",\"Out of\",\"1. Raft elections\",\"File\",\"Remark\"".to_owned(),
        format!(r#""=""00123""",{half},6,{half},"a ""b"", c.txt","""#),
        format!(r#""'=1+1",{half},6,{half},"'@x","""#),
        format!(r#",,,,"'=cmd","{}""#, Refusal::NoHandIn),
    ];
    assert_eq!(csv::spreadsheet(&marking), wanted.join("\r\n") + "\r\n");
    languages::switch_to_bundled("de");
    assert!(csv::spreadsheet(&marking).contains(&format!(r#""=""00123""";{};6;"#, half.replace('.', ","))));
}

#[test]
fn the_scorm_manifest_lists_exactly_the_files_of_the_package() {
    let it = homework("kinds=ring&title=%3Cb%3E%22Q%26A%22%20%7Baddress%7D%01");
    let archive = ZipArchive::from_slice(scorm::package(&it, "https://example.org/?lang=de")).unwrap();
    let mut entries = archive.entries();
    let mut files = BTreeMap::new();
    while let Some(entry) = entries.next_entry().unwrap() {
        let bytes = inflate::decompress_to_vec(archive.get_entry(entry.wayfinder()).unwrap().data()).unwrap();
        assert_eq!(rawzip::crc32(&bytes), entry.crc32());
        let name = String::from_utf8(entry.file_path().as_bytes().to_vec()).unwrap();
        files.insert(name, String::from_utf8(bytes).unwrap());
    }
    let manifest = files.remove("imsmanifest.xml").unwrap();
    let manifest = roxmltree::Document::parse(&manifest).unwrap();
    let all = |name: &'static str| {
        manifest
            .descendants()
            .filter(move |node| node.has_tag_name(("http://www.imsproject.org/xsd/imscp_rootv1p1p2", name)))
    };
    let attribute = |name, key: &str| all(name).next().unwrap().attribute(key).unwrap();
    assert!(
        all("file")
            .map(|node| node.attribute("href").unwrap())
            .collect::<std::collections::BTreeSet<_>>()
            .into_iter()
            .eq(files.keys())
    );
    assert_eq!(attribute("organizations", "default"), attribute("organization", "identifier"));
    assert_eq!(attribute("item", "identifierref"), attribute("resource", "identifier"));
    let kind =
        all("resource").next().unwrap().attribute(("http://www.adlnet.org/xsd/adlcp_rootv1p2", "scormtype"));
    assert_eq!((kind, all("schemaversion").next().unwrap().text()), (Some("sco"), Some("1.2")));
    assert!(all("title").map(|node| node.text()).eq([Some("<b>\"Q&A\" {address} "); 2]));
    let page = &files[attribute("resource", "href")];
    assert!(
        !page.contains("<b>")
            && page.contains("\"https://example.org/?lang=de#/homework?check=")
            && page.contains("&amp;scorm=on&amp;seed=1\"")
    );
}
