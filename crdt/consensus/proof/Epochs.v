(** From one epoch to the next (9.2 and 9.4), for any state machine. Stored
    anchors (9.5) and forced changes (9.8) are not modelled. This file has no
    proofs. *)

Require Import Minutes.

(** The test of 9.2 after epoch 0. C and G are the previous epoch's tellers and
    nodes. *)
Definition proves C G anchor self ancestors :=
  after anchor self ancestors &&
  let past := filter (fun b => has (self :: ancestors) (key b)) G in
  existsb (fun L => final C past L && has (map key (chain C L)) anchor) past.

(** An epoch's tellers, its nodes with their rounds, and the batches that it commits. *)
Record epoch := { seats : list nat; graph_of : list node; batches_of : list (list N) }.

Section Machine.

(** The state machine is any function of the batches that determines the tellers. *)
Context {state : Type}.
Variable apply_batch : state -> list N -> state.
Variable tellers : state -> list nat.

(** The batches up to the first that changes the tellers, and how the next epoch
    then begins. *)
Fixpoint until_change s ordered leaders :=
  match leaders with
  | [] => ([], None)
  | L :: later =>
      let b := batch ordered L in
      let s' := apply_batch s b in
      if list_eq_dec Nat.eq_dec (tellers s') (tellers s)
      then let (bs, change) := until_change s' (b ++ ordered) later in (b :: bs, change)
      else ([b], Some (key L, s', b ++ ordered))
  end.

(** At most n epochs of view V, from state s and the records [ordered] so far. *)
Fixpoint epochs_from n V begun s ordered : list epoch :=
  match n with
  | 0 => []
  | S fewer =>
      let C := tellers s in
      let G := nodes C begun V in
      let (bs, change) := until_change s ordered (committed C begun V) in
      {| seats := C; graph_of := G; batches_of := bs |} ::
      match change with
      | Some (anchor, s', ordered') => epochs_from fewer V (proves C G anchor) s' ordered'
      | None => []
      end
  end.

(** The first n epochs of a view, and their batches. *)
Definition epochs n founding s V := epochs_from n V (after founding) s [founding].
Definition log (es : list epoch) := flat_map batches_of es.

End Machine.

(** Whether at most f tellers of each epoch equivocate anywhere in view W. *)
Definition within_bound W (es : list epoch) :=
  forallb (fun e => equivocators (seats e) W <=? f (seats e)) es.
