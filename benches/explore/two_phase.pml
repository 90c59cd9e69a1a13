/* Two-phase commit as in Lamport's TwoPhase.tla, for SPIN: the same
   states and steps as the model `2pc` of the explorer. Each set of managers is a bit mask. */
#ifndef N
#define N 7
#endif
#define ALL ((1 << N) - 1)
#define BIT(rm) (1 << (rm))
#define WORKING(rm) (!((prepared | committed | aborted) & BIT(rm)))

mtype:tm = { begun, has_committed, has_aborted }

mtype:tm tm = begun;
short heard, sent;                  /* What the coordinator has received, and what is on its way. */
short prepared, committed, aborted; /* The managers in each state; the others are working. */

inline enter(set, rm) {
    prepared = prepared & ~BIT(rm);
    committed = committed & ~BIT(rm);
    aborted = aborted & ~BIT(rm);
    set = set | BIT(rm);
    assert(!committed || !aborted)
}

#define MANAGER(rm) \
    :: d_step { tm == begun && (sent & BIT(rm)) -> heard = heard | BIT(rm) } \
    :: d_step { WORKING(rm) -> enter(prepared, rm); sent = sent | BIT(rm) } \
    :: d_step { WORKING(rm) -> enter(aborted, rm) } \
    :: d_step { tm == has_committed -> enter(committed, rm) } \
    :: d_step { tm == has_aborted -> enter(aborted, rm) }

active proctype cluster() {
    do
    :: d_step { tm == begun && heard == ALL -> tm = has_committed }
    :: d_step { tm == begun -> tm = has_aborted }
    MANAGER(0) MANAGER(1) MANAGER(2) MANAGER(3) MANAGER(4) MANAGER(5) MANAGER(6)
#if N == 9
    MANAGER(7) MANAGER(8)
#endif
    od
}
