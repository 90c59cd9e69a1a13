//! Adds to a module's code what wasmi and Wasmtime do themselves, and browsers don't: counting
//! fuel, canonicalizing NaNs, and telling a bad function pointer from a bad memory access.

use wasm_encoder::{BlockType, InstructionSink, ValType};
use wasmparser::Operator;

/// The exported `i64` global with the fuel that is left. Once it is negative, the module traps.
pub const FUEL: &str = "fuel";

/// The globals that instrumented code uses: the fuel, and one for an operand of each type.
pub(crate) const GLOBALS: [ValType; 4] = [ValType::I64, ValType::I32, ValType::F32, ValType::F64];

/// The instructions that a call or an iteration of a loop counts as. Counting each basic block
/// would be exact, but would slow down every program for the sake of those that never stop.
const STEP_FUEL: i64 = 10;

/// The canonical NaNs.
const NAN_32: i32 = 0x7fc0_0000;
const NAN_64: i64 = 0x7ff8_0000_0000_0000;

/// Writes the additional code, given the index of the first of [`GLOBALS`].
#[derive(Clone, Copy)]
pub(crate) struct Instrumenter {
    pub first_global: u32,
}

impl Instrumenter {
    /// Appends the code for the start of a function or of a loop's body.
    pub fn step(self, code: &mut InstructionSink) {
        let fuel = self.first_global;
        code.global_get(fuel).i64_const(STEP_FUEL).i64_sub().global_set(fuel);
        code.global_get(fuel).i64_const(0).i64_lt_s().if_(BlockType::Empty).unreachable().end();
    }

    /// Appends the code that goes before an instruction. It leaves the stack as it is.
    pub fn before(self, operator: &Operator, code: &mut InstructionSink) {
        use Operator::*;
        let (fuel, operand) = (self.first_global, self.first_global + 1);
        match *operator {
            MemoryCopy { .. } | MemoryFill { .. } | MemoryInit { .. } => {
                code.global_set(operand).global_get(fuel).global_get(operand).i64_extend_i32_u();
                code.i64_sub().global_set(fuel).global_get(operand);
            }
            // Firefox has one message for an indirect call and a load that are out of bounds, but
            // another one for `table.get`.
            CallIndirect { table_index, .. } | ReturnCallIndirect { table_index, .. } => {
                code.global_set(operand).global_get(operand).table_size(table_index).i32_ge_u();
                code.if_(BlockType::Empty).global_get(operand).table_get(table_index).drop().end();
                code.global_get(operand);
            }
            _ => {}
        }
    }

    /// Appends the code that goes after an instruction.
    pub fn after(self, operator: &Operator, code: &mut InstructionSink) {
        use Operator::*;
        let (single, double) = (self.first_global + 2, self.first_global + 3);
        // The sign and the payload of a computed NaN depend on the processor.
        match operator {
            Loop { .. } => self.step(code),
            F32Add | F32Sub | F32Mul | F32Div | F32Sqrt | F32Min | F32Max | F32Ceil | F32Floor
            | F32Trunc | F32Nearest | F32DemoteF64 => {
                code.global_set(single).global_get(single).i32_const(NAN_32).f32_reinterpret_i32();
                code.global_get(single).global_get(single).f32_eq().select();
            }
            F64Add | F64Sub | F64Mul | F64Div | F64Sqrt | F64Min | F64Max | F64Ceil | F64Floor
            | F64Trunc | F64Nearest | F64PromoteF32 => {
                code.global_set(double).global_get(double).i64_const(NAN_64).f64_reinterpret_i64();
                code.global_get(double).global_get(double).f64_eq().select();
            }
            _ => {}
        }
    }
}
