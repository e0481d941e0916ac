(** Lemmas about counting, sorting and prefixes. None is about the protocol. *)

From Coq Require Import Lia.
Require Import Minutes.

(** Turns Boolean tests into propositions. *)
Ltac props :=
  repeat (rewrite ?andb_true_iff, ?orb_true_iff, ?negb_true_iff,
            ?Nat.eqb_eq, ?Nat.leb_le, ?Nat.ltb_lt, ?N.eqb_eq in * ).

Lemma count_cons {A} (p : A -> bool) x l : count p (x :: l) = (if p x then 1 else 0) + count p l.
Proof. unfold count; simpl; now destruct (p x). Qed.

Lemma count_mono {A} (p p' : A -> bool) l :
  (forall x, p x = true -> p' x = true) -> count p l <= count p' l.
Proof.
  intros H; induction l as [|x l]; [easy|]. rewrite !count_cons.
  specialize (H x); destruct (p x); [rewrite H by easy|]; lia.
Qed.

Lemma count_map {A B} (p : B -> bool) (g : A -> B) l : count p (map g l) = count (fun x => p (g x)) l.
Proof. induction l; [easy|]. simpl map. now rewrite !count_cons, IHl. Qed.

Lemma count_zero {A} (p : A -> bool) l x : count p l = 0 -> In x l -> p x = false.
Proof.
  induction l as [|y l IH]; [easy|]. rewrite count_cons.
  intros H [->|I]; [now destruct (p x) | apply IH; [lia|easy]].
Qed.

(** Two sets that are large enough share an element that is not bad. *)
Lemma overlap {A} (a b bad : A -> bool) l :
  length l + count bad l < count a l + count b l ->
  exists x, In x l /\ a x = true /\ b x = true /\ bad x = false.
Proof.
  induction l as [|x l IH]; [cbn; lia|]. rewrite !count_cons; simpl length; intros H.
  destruct (a x) eqn:?, (b x) eqn:?, (bad x) eqn:?;
    try (destruct IH as (y & ? & ?); [lia | exists y; simpl; tauto]).
  exists x; simpl; tauto.
Qed.

Lemma count_sort {A} (p : A -> bool) first l : count p (sort first l) = count p l.
Proof.
  induction l as [|x l IH]; [easy|]. simpl sort. rewrite count_cons, <- IH.
  generalize (sort first l); intros s; induction s as [|y s IHs]; simpl insert.
  - apply count_cons.
  - destruct (first x y); rewrite !count_cons, ?IHs; lia.
Qed.

Fixpoint descending l :=
  match l with [] => True | x :: rest => hd 0 rest <= x /\ descending rest end.

Lemma sort_descending l : descending (sort (fun a b => b <=? a) l).
Proof.
  induction l as [|x l IH]; [easy|]. simpl. induction (sort _ l) as [|y s IHs]; simpl in *; [lia|].
  destruct (Nat.leb_spec y x); simpl; [tauto|]. split; [|tauto].
  destruct s as [|z s]; simpl in *; [lia|]. destruct (z <=? x); simpl; lia.
Qed.

(** In a descending list, the element at k is at least e if more than k are. *)
Lemma nth_descending e l : 0 < e -> descending l ->
  forall k, e <= nth k l 0 <-> k < count (Nat.leb e) l.
Proof.
  intros E; induction l as [|x l IH]; [intros _ [|k]; cbn; lia|].
  intros [H D] k. specialize (IH D). rewrite count_cons.
  pose proof (IH 0) as top. replace (nth 0 l 0) with (hd 0 l) in top by now destruct l.
  destruct (Nat.leb_spec e x), k as [|k]; simpl; try specialize (IH k); lia.
Qed.

Lemma prefix_refl {A} (l : list A) : prefix l l.
Proof. exists []; now rewrite app_nil_r. Qed.

Lemma prefixes_comparable {A} (a b l : list A) : prefix a l -> prefix b l -> prefix a b \/ prefix b a.
Proof.
  intros [x ->] [y E]. apply app_eq_app in E as [r [[-> _]|[-> _]]]; [right|left]; now exists r.
Qed.
