//! A first look at a module, before it has been validated.

use super::PAGES_MAX;
use crate::engine::{ENTRY, IMPORT_MODULE, Import};
use crate::fault::printable;
use crate::{Fault, limits};
use wasmparser::{
    ExternalKind, FuncType, FunctionBody, Global, KnownCustom, Name, NameSectionReader, Naming, Parser,
    Payload, TypeRef,
};

#[derive(Default)]
pub struct Outline<'a> {
    pub types: Vec<FuncType>,
    pub imports: Vec<&'a str>,
    /// The index of each body's type.
    pub body_types: Vec<u32>,
    pub bodies: Vec<FunctionBody<'a>>,
    pub globals: Vec<Global<'a>>,
    pub memory_pages: Vec<u64>,
    pub entry: Option<u32>,
    pub function_names: Vec<Naming<'a>>,
}

impl<'a> Outline<'a> {
    pub fn read(bytes: &'a [u8]) -> Result<Self, Fault> {
        let mut outline = Outline::default();
        for (index, payload) in (0..).zip(Parser::new(0).parse_all(bytes)) {
            let payload = payload?;
            if index > limits::TABLE_ENTRIES || unsliced_bytes(&payload) > limits::PIECE_BYTES {
                return Err(Fault::TooLarge);
            }
            outline.add(payload)?;
        }
        Ok(outline)
    }

    /// The type and body of a function that isn't imported.
    pub fn function(&self, index: u32) -> Option<(&FuncType, &FunctionBody<'a>)> {
        let own = (index as usize).checked_sub(self.imports.len())?;
        Some((self.types.get(*self.body_types.get(own)? as usize)?, self.bodies.get(own)?))
    }

    fn add(&mut self, payload: Payload<'a>) -> Result<(), Fault> {
        match payload {
            Payload::TypeSection(types) => self.types = collect(types.into_iter_err_on_gc_types())?,
            Payload::ImportSection(imports) => {
                collect(imports.into_imports())?.iter().try_for_each(|import| self.add_import(import))?;
            }
            Payload::FunctionSection(types) => self.body_types = collect(types)?,
            Payload::TableSection(tables) => {
                let entries = collect(tables)?.iter().map(|table| table.ty.initial).max();
                if entries > Some(limits::TABLE_ENTRIES) {
                    return Err(Fault::TooLarge);
                }
            }
            Payload::MemorySection(memories) => {
                self.memory_pages = collect(memories)?.iter().map(|memory| memory.initial).collect();
                if self.memory_pages.iter().any(|&pages| pages > PAGES_MAX) {
                    return Err(Fault::OutOfMemory);
                }
            }
            Payload::GlobalSection(globals) => self.globals = collect(globals)?,
            Payload::ExportSection(exports) => {
                let entry = collect(exports)?.into_iter().find(|export| export.name == ENTRY);
                self.entry = entry.filter(|entry| entry.kind == ExternalKind::Func).map(|entry| entry.index);
            }
            // A start function would run outside any step.
            Payload::StartSection { .. } => return Err(Fault::OtherShape),
            Payload::CodeSectionEntry(body) => self.bodies.push(body),
            Payload::CustomSection(section) if self.function_names.is_empty() => {
                if let KnownCustom::Name(names) = section.as_known() {
                    self.function_names = function_names(names).unwrap_or_default();
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn add_import(&mut self, import: &wasmparser::Import<'a>) -> Result<(), Fault> {
        let wasmparser::Import { module, name, ty } = *import;
        if matches!(module, "go" | "gojs") {
            return Err(Fault::BuiltForJavaScript);
        }
        let signature = if let TypeRef::Func(index) = ty { self.types.get(index as usize) } else { None };
        let known = Import::named(name).is_some_and(|known| signature == Some(&known.signature()));
        if module != IMPORT_MODULE || !known {
            return Err(Fault::UnknownImport { name: printable(&format!("{module}.{name}")) });
        }
        self.imports.push(name);
        Ok(())
    }
}

/// How much of a payload is validated in one go. Data is only copied, and code arrives one function at a time.
fn unsliced_bytes(payload: &Payload) -> usize {
    match payload {
        Payload::CodeSectionEntry(body) => body.as_bytes().len(),
        Payload::CodeSectionStart { .. } | Payload::DataSection(_) | Payload::CustomSection(_) => 0,
        _ => payload.as_section().map_or(0, |(_, range)| (range.end - range.start) as usize),
    }
}

fn function_names(section: NameSectionReader<'_>) -> Option<Vec<Naming<'_>>> {
    section.map_while(Result::ok).find_map(|names| match names {
        Name::Function(names) => collect(names).ok(),
        _ => None,
    })
}

/// Reads a section's items. No section that we read has more items than there are functions.
fn collect<T>(items: impl IntoIterator<Item = wasmparser::Result<T>>) -> Result<Vec<T>, Fault> {
    let read = |(index, item)| {
        if index < limits::TABLE_ENTRIES { Result::map_err(item, Fault::from) } else { Err(Fault::TooLarge) }
    };
    (0..).zip(items).map(read).collect()
}
