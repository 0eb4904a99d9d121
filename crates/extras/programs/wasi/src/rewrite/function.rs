//! Validates and instruments one function, in a single pass.

use super::go::{self, Runtime};
use super::jumps::Jumps;
use super::meter::{self, BULK_BYTES_FREE, Exhaustion, Meter};
use wasm_encoder::{BlockType, Function, Ieee32, Ieee64, InstructionSink, ValType};
use wasmparser::{
    FuncToValidate, FuncType, FuncValidatorAllocations, FunctionBody, Operator, Result, ValidatorResources,
};

/// The indices of the locals that we add.
#[derive(Clone, Copy)]
struct Scratch {
    i32: u32,
    f32: u32,
    f64: u32,
}

pub fn rewrite(
    function: FuncToValidate<ValidatorResources>,
    body: &FunctionBody,
    signature: &FuncType,
    runtime: &Runtime,
    exhaustion: Exhaustion,
) -> Result<Function> {
    let index = function.index;
    let mut validator = function.into_validator(FuncValidatorAllocations::default());
    validator.read_locals(&mut body.get_binary_reader())?;
    let locals = validator.len_locals();
    let scratch = Scratch { i32: locals, f32: locals + 1, f64: locals + 2 };

    let original = body.as_bytes();
    let base = body.range().start;
    let mut code = Vec::new();
    let mut meter = Meter::new();
    let mut jumps = Jumps::default();
    let mut operands_max = 0;
    let mut after_small_constant = false;
    runtime.on_entry(&mut InstructionSink::new(&mut code), index);
    let mut operators = body.get_operators_reader()?;
    while !operators.eof() {
        let (mut operator, offset) = operators.read_with_offset()?;
        validator.op(offset, &operator)?;
        operands_max = operands_max.max(validator.operand_stack_height());
        let return_label = validator.control_stack_height().saturating_sub(1);

        if matches!(operator, Operator::MemoryCopy { .. } | Operator::MemoryFill { .. })
            && !after_small_constant
        {
            meter::charge_for_bytes(&mut InstructionSink::new(&mut code), scratch.i32, exhaustion);
        }
        let shortcut = jumps.shortcut(&operator, validator.control_stack_height());
        let branch = if matches!(operator, Operator::Return) { Some(return_label) } else { shortcut };
        if let Some(relative_depth) = branch {
            operator = Operator::Br { relative_depth };
        }
        if let fuel @ 1.. = meter.due_before(&operator) {
            meter::charge(&mut InstructionSink::new(&mut code), fuel, exhaustion);
        }
        if let Some(label) = branch {
            InstructionSink::new(&mut code).br(label);
        } else {
            let end = operators.original_position();
            code.extend_from_slice(&original[(offset - base) as usize..(end - base) as usize]);
        }
        let code = &mut InstructionSink::new(&mut code);
        match operator {
            Operator::MemoryGrow { .. } => meter::check_growth(code, scratch.i32, exhaustion),
            Operator::Call { function_index } if runtime.can_suspend(index, function_index) => {
                go::suspend_if_asked(code, scratch.i32, return_label);
            }
            _ => canonicalise_nan(code, &operator, scratch),
        }
        after_small_constant = matches!(operator, Operator::I32Const { value: 0..=BULK_BYTES_FREE });
    }
    operators.finish()?;
    in_frame(code, body, signature, meter::frame_bytes(locals + operands_max), meter.settle(), exhaustion)
}

/// Turns the body into a block, so that every way out of it gives the frame back.
fn in_frame(
    code: Vec<u8>,
    body: &FunctionBody,
    signature: &FuncType,
    frame_bytes: i32,
    fuel: i32,
    exhaustion: Exhaustion,
) -> Result<Function> {
    let locals =
        body.get_locals_reader()?.into_iter().map(|group| group.map(|(count, ty)| (count, number_type(ty))));
    let scratch = [ValType::I32, ValType::F32, ValType::F64].map(|ty| Ok((1, ty)));
    let mut function = Function::new(locals.chain(scratch).collect::<Result<Vec<_>>>()?);
    let result =
        signature.results().first().map_or(BlockType::Empty, |&ty| BlockType::Result(number_type(ty)));
    meter::enter_frame(&mut function.instructions(), frame_bytes, fuel, exhaustion);
    function.instructions().block(result);
    function.raw(code);
    meter::leave_frame(&mut function.instructions(), frame_bytes);
    function.instructions().end();
    Ok(function)
}

/// Validation has ruled out vectors and references.
fn number_type(ty: wasmparser::ValType) -> ValType {
    match ty {
        wasmparser::ValType::I64 => ValType::I64,
        wasmparser::ValType::F32 => ValType::F32,
        wasmparser::ValType::F64 => ValType::F64,
        _ => ValType::I32,
    }
}

/// The bits of a computed NaN depend on the processor, so every such NaN is replaced with the same one.
fn canonicalise_nan(code: &mut InstructionSink, operator: &Operator, scratch: Scratch) {
    use Operator::{
        F32Add, F32Ceil, F32DemoteF64, F32Div, F32Floor, F32Max, F32Min, F32Mul, F32Nearest, F32Sqrt, F32Sub,
        F32Trunc, F64Add, F64Ceil, F64Div, F64Floor, F64Max, F64Min, F64Mul, F64Nearest, F64PromoteF32,
        F64Sqrt, F64Sub, F64Trunc,
    };
    match operator {
        F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor | F32Trunc
        | F32Nearest | F32DemoteF64 => {
            code.local_tee(scratch.f32).f32_const(Ieee32::new(0x7fc0 << 16));
            code.local_get(scratch.f32).local_get(scratch.f32).f32_eq().select();
        }
        F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor | F64Trunc
        | F64Nearest | F64PromoteF32 => {
            code.local_tee(scratch.f64).f64_const(Ieee64::new(0x7ff8 << 48));
            code.local_get(scratch.f64).local_get(scratch.f64).f64_eq().select();
        }
        _ => {}
    }
}
