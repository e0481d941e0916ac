(** One epoch of the minutes: sections 9.1 to 9.4 of docs/protocol/log.md, and
    the tie-break of 9.5, as programs. This file has no proofs. To trust the
    theorems in Claims.v, compare it and Epochs.v with the specification. *)

From Coq Require Export List Arith NArith Bool.
Export ListNotations.

(** * Records and views *)

(** A record has only what the order depends on. Devices are numbers. *)
Record record := { id : N; author : nat; prev : option N; parents : list N }.

(** A view lists records, the latest first. *)
Definition view := list record.

Definition listed {A} (o : option A) := match o with Some x => [x] | None => [] end.

(** The IDs that a record names. *)
Definition links r := listed (prev r) ++ parents r.
Definition holds (V : view) i := existsb (fun r => N.eqb (id r) i) V.

(** IDs are distinct, links lead to earlier records (A6), and [prev] is by the
    same device (A7). *)
Fixpoint admitted (V : view) : bool :=
  match V with
  | [] => true
  | r :: older =>
      admitted older && negb (holds older (id r)) && forallb (holds older) (links r)
      && forallb (holds (filter (fun p => author p =? author r) older)) (listed (prev r))
  end.

Definition same_prev a b :=
  match prev a, prev b with
  | Some i, Some j => N.eqb i j
  | None, None => true
  | _, _ => false
  end.

(** A device equivocates if two of its records have the same [prev], or none. *)
Definition equivocates (V : view) (t : nat) :=
  let own := filter (fun r => author r =? t) V in
  existsb (fun a => existsb (fun b => negb (N.eqb (id a) (id b)) && same_prev a b) own) own.

(** A node is a record with its links followed. Its round is 0 if it is not a
    block. *)
Inductive node := Node
  { source : record; round : nat; previous_round : nat; depth : nat; ancestors : list node }.

Definition key b := id (source b).
Definition writer b := author (source b).
Definition is_block b := 0 <? round b.

(** The causal history of b includes b. *)
Definition history b := b :: ancestors b.
Definition same a b := N.eqb (key a) (key b).
Definition among b bs := existsb (same b) bs.
Definition sees b c := among c (history b).

Definition distinct := fold_right (fun b bs => if among b bs then bs else b :: bs) [].
Definition lookup G i := find (fun b => N.eqb (key b) i) G.

(** The nodes of G that have the given IDs. *)
Definition named G ids := flat_map (fun i => listed (lookup G i)) ids.
Definition count {A} (p : A -> bool) l := length (filter p l).

(** Insertion sort. [first a b] says whether a comes before b. *)
Fixpoint insert {A} (first : A -> A -> bool) x l :=
  match l with
  | [] => [x]
  | y :: rest => if first x y then x :: l else y :: insert first x rest
  end.
Definition sort {A} (first : A -> A -> bool) := fold_right (insert first) [].

Definition has ids i := existsb (N.eqb i) ids.
Definition prefix {A} (a b : list A) := exists rest, b = a ++ rest.

Section Epoch.

(** * 9.1 Epochs *)

(** The tellers' devices. *)
Variable C : list nat.

(** Whether a record lies within the epoch, given its ID and those of its
    ancestors. For epoch 0, this is [after anchor], below. *)
Variable begun : N -> list N -> bool.

(** The number of tellers, of those who may equivocate, of a quorum, and of the
    rounds in a wave. *)
Definition m := length C.
Definition f := (m - 1) / 3.
Definition q := (m + f) / 2 + 1.
Definition lambda := if m =? 1 then 1 else if f =? 0 then 2 else 3.

Definition equivocators V := count (equivocates V) C.

(** * 9.2 Blocks and rounds *)

(** The highest round of teller t's blocks among the ancestors [below], or 0. *)
Definition rho below t := list_max (map round (filter (fun b => writer b =? t) below)).

(** The q-th highest of the m values. *)
Definition rho_star below := nth (q - 1) (sort (fun a b => b <=? a) (map (rho below) C)) 0.

(** The round of record r with the ancestors [below], or 0 if it is no block. *)
Definition round_of r below :=
  if existsb (Nat.eqb (author r)) C && begun (id r) (map key below)
  then rho_star below + 1 else 0.

(** The node of a record whose ancestors are all in G. *)
Definition place (G : list node) (r : record) : node :=
  let linked := named G (links r) in
  let below := distinct (flat_map history linked) in
  {| source := r;
     round := round_of r below;
     previous_round := list_max (map round (named G (listed (prev r))));
     depth := list_max (map depth linked) + 1;
     ancestors := below |}.

Fixpoint nodes (V : view) : list node :=
  match V with
  | [] => []
  | r :: older => let G := nodes older in place G r :: G
  end.

(** * 9.3 Leaders *)

Definition wave b := (round b - 1) / lambda.
Definition last_round k := k * lambda + lambda.
Definition leader k := nth (k mod m) C 0.

(** Whether b is a leader block: its wave's leader entered the wave with it. *)
Definition leads b :=
  is_block b && (writer b =? leader (wave b)) && (previous_round b <=? wave b * lambda).

(** [bs] has blocks that satisfy [p] by at least q tellers. *)
Definition by_quorum (p : node -> bool) bs :=
  q <=? count (fun t => existsb (fun b => (writer b =? t) && is_block b && p b) bs) C.

(** Whether [other] is another leader block of L's wave. *)
Definition rival L other := leads other && (wave other =? wave L) && negb (same other L).

Definition approves b L := sees b L && negb (existsb (rival L) (history b)).

Definition ratifies b L :=
  sees b L && ((f =? 0) || by_quorum (fun a => approves a L) (history b)).

Definition supports b L := (previous_round b <? last_round (wave L)) && ratifies b L.

Definition final G L := leads L && by_quorum (fun b => supports b L) G.

(** * 9.4 Sequence *)

(** The later wave wins, and within a wave the smaller ID (9.5). *)
Definition outranks a b :=
  (wave b <? wave a) || ((wave a =? wave b) && N.ltb (key a) (key b)).

Fixpoint latest (bs : list node) : option node :=
  match bs with
  | [] => None
  | a :: rest =>
      match latest rest with
      | Some b => Some (if outranks a b then a else b)
      | None => Some a
      end
  end.

(** The leader block that L ratifies in the latest earlier wave that has one. *)
Definition predecessor L :=
  latest (filter (fun P => leads P && (wave P <? wave L) && ratifies L P) (history L)).

Fixpoint follow steps L :=
  match steps, predecessor L with
  | S fewer, Some P => follow fewer P ++ [L]
  | _, _ => [L]
  end.

(** L and its predecessors, the earliest first. [chain_unfold] in Steps.v shows
    that this many steps are enough. *)
Definition chain L := follow (wave L) L.

(** The committed leaders of a view, the earliest first. *)
Definition committed (V : view) : list node :=
  let G := nodes V in
  match latest (filter (final G) G) with Some L => chain L | None => [] end.

(** The order within a batch: by depth, and then by ID. *)
Definition in_order a b :=
  (depth a <? depth b) || ((depth a =? depth b) && N.ltb (key a) (key b)).

(** [ordered] has the IDs of the founding record and of all earlier batches. *)
Definition batch ordered L :=
  map key (sort in_order (filter (fun b => negb (has ordered (key b))) (history L))).

Fixpoint batches (ordered : list N) (leaders : list node) : list (list N) :=
  match leaders with
  | [] => []
  | L :: later => let b := batch ordered L in b :: batches (b ++ ordered) later
  end.

(** The batches that one epoch commits. *)
Definition minutes ordered V := batches ordered (committed V).

End Epoch.

(** The test of 9.2 for epoch 0. *)
Definition after (anchor self : N) (ancestors : list N) := has ancestors anchor.

(** All that the theorem asks of that test: descendants pass it too. *)
Definition monotone (begun : N -> list N -> bool) :=
  forall i a j b, incl (i :: a) b -> begun i a = true -> begun j b = true.
