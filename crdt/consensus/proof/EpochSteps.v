(** The argument "From one epoch to the next" of docs/internals/safety.md. *)

From Coq Require Import Lia.
Require Import Minutes Epochs Lists Steps.

Lemma has_spec ids i : has ids i = true <-> In i ids.
Proof.
  unfold has; rewrite existsb_exists.
  split; [now intros (? & ? & ->%N.eqb_eq) | exists i; now rewrite N.eqb_eq].
Qed.

Lemma proves_mono C G G' anchor i a j b : incl a b ->
  (forall x, In x G -> In (key x) (i :: a) -> In x G' /\ In (key x) (j :: b)) ->
  proves C G anchor i a = true -> proves C G' anchor j b = true.
Proof.
  unfold proves, after. rewrite !andb_true_iff, !has_spec, !existsb_exists.
  set (past := filter _ G); set (past' := filter _ G'). intros I H [A (L & IL & P)].
  assert (incl past past') by (intros x; unfold past, past'; rewrite !filter_In, !has_spec; intros []; auto).
  split; [auto|]. exists L. unfold final in *. rewrite !andb_true_iff in *.
  destruct P as [[? ?] ?]; eauto 6 using by_quorum_mono.
Qed.

Lemma proves_monotone C G anchor : monotone (proves C G anchor).
Proof. intros i a j b I. apply proves_mono; [now apply incl_cons_inv in I | auto using in_cons]. Qed.

(** Two tests that agree on the records of V. *)
Definition alike V (x y : N -> list N -> bool) := forall i a, incl (i :: a) (map id V) -> x i a = y i a.

Lemma keys C begun V : map key (nodes C begun V) = map id V.
Proof. induction V; simpl; now f_equal. Qed.

Lemma nodes_alike C x y V : admitted V = true -> alike V x y -> nodes C x V = nodes C y V.
Proof.
  induction V as [|r V IH]; [easy|]. intros A H. simpl.
  rewrite IH; [| now apply admitted_cons in A | intros i a I; apply H; simpl; auto using incl_tl].
  f_equal. unfold place, round_of. rewrite H; [easy|]. rewrite <- (keys C y).
  apply (incl_map key (l1 := history (place C y (nodes C y V) r))).
  intros b. apply (history_in C y _ (nodes_graph C y _ A)). now left.
Qed.

(** Both views agree on which of their common records are blocks. *)
Lemma proves_alike C begun V W anchor : admitted V = true -> admitted W = true -> incl V W ->
  alike V (proves C (nodes C begun V) anchor) (proves C (nodes C begun W) anchor).
Proof.
  intros AV AW I%(nodes_stable C begun) i a held; auto.
  apply eq_true_iff_eq; split; apply proves_mono; auto using incl_refl.
  intros b B K. split; [|easy]. apply held in K. rewrite <- (keys C begun) in K.
  apply in_map_iff in K as (c & E & Ic). apply (nodes_unique C begun W AW) in E; auto. now subst.
Qed.

Section Machine.

Context {state : Type}.
Variable apply_batch : state -> list N -> state.
Variable tellers : state -> list nat.

Local Notation until_change := (until_change apply_batch tellers).
Local Notation epochs_from := (epochs_from apply_batch tellers).

(** More leaders add batches, unless the tellers have already changed. *)
Lemma until_change_grows a rest : forall s ordered,
  match until_change s ordered a with
  | (bs, None) => prefix bs (fst (until_change s ordered (a ++ rest)))
  | changed => until_change s ordered (a ++ rest) = changed
  end.
Proof.
  induction a as [|L a IH]; intros s ordered; [now eexists|]. cbn [app Epochs.until_change].
  destruct (list_eq_dec _ _ _); [|easy].
  specialize (IH (apply_batch s (batch ordered L)) (batch ordered L ++ ordered)).
  destruct (Epochs.until_change _ _ _ _ a) as [bs [change|]]; [now rewrite IH|].
  destruct (Epochs.until_change _ _ _ _ (a ++ rest)), IH as [more E]. exists more. simpl in *. now subst.
Qed.

(** The induction over epochs. x and y are the tests of 9.2 in the two views. *)
Lemma epochs_grow V W : admitted V = true -> admitted W = true -> incl V W ->
  forall n k x y s ordered, n <= k -> monotone y -> alike V x y ->
  within_bound W (epochs_from k W y s ordered) = true ->
  prefix (log (epochs_from n V x s ordered)) (log (epochs_from k W y s ordered)).
Proof.
  intros AV AW I. induction n as [|n IH]; [now eexists|]. intros [|k] x y s ordered K M X; [lia|].
  cbn [Epochs.epochs_from]. set (C := tellers s). intros B.
  assert (few : equivocators C W <= f C).
  { destruct (Epochs.until_change _ _ _ _ _) in B. apply andb_prop in B. now apply Nat.leb_le. }
  replace (committed C x V) with (committed C y V) by (unfold committed; now rewrite (nodes_alike C x y)).
  rewrite (nodes_alike C x y) by easy.
  destruct (leaders_grow C y M V W AV AW I few) as [rest E]. rewrite E in *.
  pose proof (until_change_grows (committed C y V) rest s ordered) as U.
  destruct (until_change s ordered (committed C y V)) as [bs [[[anchor s'] ordered']|]].
  - rewrite U in *. apply andb_prop in B as [_ B].
    eapply IH in B as [more B]; [| lia | apply proves_monotone | now apply proves_alike].
    exists more. unfold log in *; simpl. now rewrite B, app_assoc.
  - destruct (Epochs.until_change _ _ _ _ _), U as [more U]. simpl in *. subst.
    rewrite app_nil_r, <- app_assoc. now eexists.
Qed.

End Machine.
