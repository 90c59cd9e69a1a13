//! Rewrites a valid module into the one form that engines run:
//!
//! - The memory is imported, and memory and tables have maximum sizes within our limits.
//! - Atomic instructions are plain ones, and waiting and notifying call the host.
//! - The host sees the result of each `memory.grow`, so that a full memory is not taken for a bug.
//! - One exported function starts any thread. It calls the start function, which may call the host
//!   and so can't run during instantiation.
//! - Locks are preemption points; see [`preemption`].
//! - Go does not wait for signals; see [`go`].
//! - For browsers, the code is instrumented; see [`instrument`].

use wasm_encoder::reencode::{self, Reencode};
use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, DataCountSection, DataSection, ElementSection, EntityType,
    ExportKind, ExportSection, Function, FunctionSection, GlobalSection, GlobalType, ImportSection,
    InstructionSink, MemoryType, TableSection, TableType, TypeSection, ValType,
};
use wasmparser::{FunctionBody, Operator, Parser, Payload, TypeRef};

use super::atomics::{self, Support};
use super::error::LoadError;
use super::go;
use super::instrument::{self, FUEL, Instrumenter};
use super::outline::{Outline, value_types};
use super::preemption::{self, Preemption};
use crate::abi::{Call, Parameters};

/// The export that runs a thread. It takes the thread's id, which is 0 for the main thread, and the
/// argument of `thread-spawn`.
pub const ENTRY: &str = "entry";

/// The functions that are imported after the module's own.
pub(crate) const ADDED_IMPORTS: [(Call, &str, Parameters); 5] = [
    (Call::Wait32, "wait32", "iiIi"),
    (Call::Wait64, "wait64", "iIIi"),
    (Call::Notify, "notify", "iii"),
    (Call::MemoryGrown, "memory_grown", "i"),
    (Call::Preempt, "preempt", ""),
];

/// The engine that a module is rewritten for. It makes no difference to the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// It needs nothing special.
    Wasmi,
    /// The memory is a shared one, because there is no other way to give it to several threads.
    Wasmtime,
    /// The module counts its own fuel in the export [`FUEL`], and canonicalizes NaNs.
    Browser,
}

pub fn rewrite(bytes: &[u8], outline: &Outline, target: Target) -> Result<Vec<u8>, LoadError> {
    let sections = Sections::default();
    let mut rewriter = Rewriter { indices: Indices(outline), sections, target };
    for payload in Parser::new(0).parse_all(bytes) {
        rewriter.add(payload?)?;
    }
    rewriter.add_imports()?;
    rewriter.add_entry();
    rewriter.add_own_globals();
    Ok(rewriter.sections.finish())
}

/// Translates indices and types from the original module.
struct Indices<'a>(&'a Outline);

impl Indices<'_> {
    fn added_import(&self, call: Call) -> u32 {
        let before = ADDED_IMPORTS.iter().take_while(|import| import.0 != call).count();
        (self.0.calls.len() + before) as u32
    }
}

impl Reencode for Indices<'_> {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, index: u32) -> u32 {
        let is_imported = (index as usize) < self.0.calls.len();
        if is_imported { index } else { index + ADDED_IMPORTS.len() as u32 }
    }

    fn table_type(&mut self, ty: wasmparser::TableType) -> Result<TableType, reencode::Error> {
        let limit = ty.initial + self.0.table_growth_max;
        let maximum = Some(ty.maximum.unwrap_or(limit).min(limit));
        reencode::utils::table_type(self, wasmparser::TableType { maximum, ..ty })
    }
}

#[derive(Default)]
struct Sections {
    types: TypeSection,
    imports: ImportSection,
    functions: FunctionSection,
    tables: TableSection,
    globals: GlobalSection,
    exports: ExportSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    /// The original start function, with its new index.
    start: Option<u32>,
    /// Code that gives every mutable global its initial value.
    reset_globals: Vec<u8>,
}

impl Sections {
    fn finish(self) -> Vec<u8> {
        let mut module = wasm_encoder::Module::new();
        module.section(&self.types).section(&self.imports).section(&self.functions);
        module.section(&self.tables).section(&self.globals).section(&self.exports);
        module.section(&self.elements).section(&DataCountSection { count: self.data.len() });
        module.section(&self.code).section(&self.data);
        module.finish()
    }
}

struct Rewriter<'a> {
    indices: Indices<'a>,
    sections: Sections,
    target: Target,
}

impl Rewriter<'_> {
    /// Our globals follow the module's, which precede all code.
    fn preemption(&self) -> Preemption {
        let countdown = self.sections.globals.len() + atomics::SCRATCH.len() as u32;
        Preemption { countdown, import: self.indices.added_import(Call::Preempt) }
    }

    fn instrumenter(&self) -> Option<Instrumenter> {
        let first_global = self.preemption().countdown + 1;
        (self.target == Target::Browser).then_some(Instrumenter { first_global })
    }

    fn add(&mut self, payload: Payload) -> Result<(), reencode::Error> {
        let Rewriter { indices, sections, .. } = self;
        match payload {
            Payload::TypeSection(types) => {
                indices.parse_type_section(&mut sections.types, types)?
            }
            Payload::ImportSection(imports) => {
                for import in imports {
                    let import = import?;
                    if let TypeRef::Func(ty) = import.ty {
                        let ty = EntityType::Function(ty);
                        sections.imports.import(import.module, import.name, ty);
                    }
                }
            }
            Payload::FunctionSection(functions) => {
                indices.parse_function_section(&mut sections.functions, functions)?;
            }
            Payload::TableSection(tables) => {
                indices.parse_table_section(&mut sections.tables, tables)?;
            }
            Payload::GlobalSection(globals) => {
                for global in globals {
                    self.add_global(global?)?;
                }
            }
            // Exports stay because they declare functions for `ref.func`. Numbers as their names
            // can't clash with ours.
            Payload::ExportSection(exports) => {
                for (index, export) in exports.into_iter().enumerate() {
                    let export = wasmparser::Export { name: &index.to_string(), ..export? };
                    indices.parse_export(&mut sections.exports, export);
                }
            }
            Payload::StartSection { func, .. } => {
                sections.start = Some(indices.function_index(func))
            }
            Payload::ElementSection(elements) => {
                indices.parse_element_section(&mut sections.elements, elements)?;
            }
            Payload::CodeSectionEntry(body) => self.add_body(&body)?,
            Payload::DataSection(data) => indices.parse_data_section(&mut sections.data, data)?,
            _ => {}
        }
        Ok(())
    }

    fn add_global(&mut self, global: wasmparser::Global) -> Result<(), reencode::Error> {
        if global.ty.mutable {
            let mut reader = global.init_expr.get_binary_reader();
            let expression = reader.read_bytes(reader.bytes_remaining())?;
            // Without the expression's `end`.
            let code = self.translate(&expression[..expression.len() - 1])?;
            self.sections.reset_globals.extend(code);
            let index = self.sections.globals.len();
            InstructionSink::new(&mut self.sections.reset_globals).global_set(index);
        }
        self.indices.parse_global(&mut self.sections.globals, global)
    }

    fn add_body(&mut self, body: &FunctionBody) -> Result<(), reencode::Error> {
        let outline = self.indices.0;
        let index = outline.calls.len() as u32 + self.sections.code.len();
        if outline.go.signal_waits.contains(&index) {
            self.sections.code.function(&go::empty_function());
            return Ok(());
        }
        let locals_len = body.get_operators_reader()?.original_position() - body.range().start;
        let (locals, code) = body.as_bytes().split_at(locals_len);
        let mut body = locals.to_vec();
        if let Some(instrumenter) = self.instrumenter() {
            instrumenter.step(&mut InstructionSink::new(&mut body));
        }
        if let Some(gosched) = outline.go.gosched.filter(|it| *it < outline.function_count)
            && let Some(&resumed) = outline.go.yields.get(&index)
        {
            let gosched = self.indices.function_index(gosched);
            let resumed = i64::from(resumed) - outline.calls.len() as i64;
            go::yield_point(
                &mut InstructionSink::new(&mut body),
                self.preemption(),
                gosched,
                resumed,
            );
        }
        body.extend(self.translate(code)?);
        self.sections.code.raw(&body);
        Ok(())
    }

    /// Copies instructions, except for the few that change.
    fn translate(&mut self, code: &[u8]) -> Result<Vec<u8>, reencode::Error> {
        let (instrumenter, preemption) = (self.instrumenter(), self.preemption());
        let indices = &mut self.indices;
        let support = Support {
            first_scratch: self.sections.globals.len(),
            wait32: indices.added_import(Call::Wait32),
            wait64: indices.added_import(Call::Wait64),
            notify: indices.added_import(Call::Notify),
        };

        let mut reader = wasmparser::BinaryReader::new(code, 0);
        let mut output = Vec::with_capacity(code.len());
        while !reader.eof() {
            let start = reader.current_position();
            let operator = reader.read_operator()?;
            let bytes = &code[start..reader.current_position()];
            let sink = &mut InstructionSink::new(&mut output);
            if let Some(instrumenter) = instrumenter {
                instrumenter.before(&operator, sink);
            }
            if preemption::locks_mutex(&code[..start], &operator) {
                preemption.point(sink, |_| {});
            }
            match operator {
                Operator::Call { function_index: at } => _ = sink.call(indices.function_index(at)),
                Operator::ReturnCall { function_index: at } => {
                    sink.return_call(indices.function_index(at));
                }
                Operator::RefFunc { function_index: at } => {
                    sink.ref_func(indices.function_index(at));
                }
                Operator::MemoryGrow { mem } => {
                    sink.memory_grow(mem).call(indices.added_import(Call::MemoryGrown));
                }
                _ if bytes[0] == atomics::PREFIX => atomics::lower(&bytes[1..], support, sink)?,
                _ => output.extend_from_slice(bytes),
            }
            if let Some(instrumenter) = instrumenter {
                instrumenter.after(&operator, &mut InstructionSink::new(&mut output));
            }
        }
        Ok(output)
    }

    fn add_imports(&mut self) -> Result<(), reencode::Error> {
        let Rewriter { indices, sections, target } = self;
        for (_, name, parameters) in ADDED_IMPORTS {
            sections.imports.import("splitbrain", name, EntityType::Function(sections.types.len()));
            let parameters = value_types(parameters).map(|ty| indices.val_type(ty));
            sections
                .types
                .ty()
                .function(parameters.collect::<Result<Vec<_>, _>>()?, [ValType::I32]);
        }
        let memory = MemoryType {
            minimum: indices.0.pages,
            maximum: Some(indices.0.pages_max),
            memory64: false,
            shared: *target == Target::Wasmtime,
            page_size_log2: None,
        };
        sections.imports.import("splitbrain", "memory", memory);
        Ok(())
    }

    fn add_entry(&mut self) {
        let Rewriter { indices, sections, .. } = self;
        let outline = indices.0;
        let (id, argument) = (0, 1);
        let mut entry = Function::new([]);
        // A thread may reuse the instance of one that has ended.
        entry.raw(sections.reset_globals.iter().copied());
        let mut code = entry.instructions();
        if let Some(start) = sections.start {
            code.call(start);
        }
        if let Some(thread_start) = outline.thread_start {
            code.local_get(id).if_(BlockType::Empty).local_get(id).local_get(argument);
            code.call(indices.function_index(thread_start)).return_().end();
        }
        code.call(indices.function_index(outline.main)).end();

        sections.code.function(&entry);
        sections.functions.function(sections.types.len());
        sections.types.ty().function([ValType::I32; 2], []);
        let index = indices.function_index(outline.function_count);
        sections.exports.export(ENTRY, ExportKind::Func, index);
    }

    fn add_own_globals(&mut self) {
        let mut types = atomics::SCRATCH.to_vec();
        // The countdown of preemption points.
        types.push(ValType::I32);
        if let Some(Instrumenter { first_global }) = self.instrumenter() {
            types.extend(instrument::GLOBALS);
            self.sections.exports.export(FUEL, ExportKind::Global, first_global);
        }
        for val_type in types {
            let zero = match val_type {
                ValType::I64 => ConstExpr::i64_const(0),
                ValType::F32 => ConstExpr::f32_const(0.0),
                ValType::F64 => ConstExpr::f64_const(0.0),
                _ => ConstExpr::i32_const(0),
            };
            let ty = GlobalType { val_type, mutable: true, shared: false };
            self.sections.globals.global(ty, &zero);
        }
    }
}
