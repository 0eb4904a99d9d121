//! Extracts the lines of the labs' pseudocode, which are translated like any other message.

use crate::extract::Message;
use crate::source::read;
use netsplit_lab_folders::labs;
use netsplit_lesson_format::algorithm::{Algorithm, TRANSLATION_CONTEXT};

pub fn messages() -> Vec<Message> {
    let mut messages: Vec<Message> = Vec::new();
    for file in labs().iter().map(netsplit_lab_folders::LabFolder::algorithm).filter(|file| file.exists()) {
        let (path, text) = read(&file);
        for line in Algorithm::read(&text).unwrap_or_else(|why| panic!("{path}: {why}")).lines {
            match messages.iter_mut().find(|known| known.text == line.text) {
                Some(known) if known.files.contains(&path) => {}
                Some(known) => known.files.push(path.clone()),
                None => messages.push(Message {
                    context: Some(TRANSLATION_CONTEXT.to_owned()),
                    text: line.text.to_owned(),
                    plural: None,
                    files: vec![path.clone()],
                }),
            }
        }
    }
    messages
}
