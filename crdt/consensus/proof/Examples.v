(** The theorems' hypotheses can be met, and their bound cannot be raised. All by
    computation. Devices are 0 to 3, and 9 is a member who is no teller. Record
    10d + n is mostly the n-th of device d. Record 100 is the founding record. *)

Require Import Minutes Epochs Steps.
Open Scope N_scope.

Definition first i (d : nat) ps := {| id := i; author := d; prev := None; parents := ps |}.
Definition next i (d : nat) p ps := {| id := i; author := d; prev := Some p; parents := ps |}.
Definition founded records := rev (first 100 9 [] :: records).

Definition leaders C V := map key (committed C (after 100) V).
Definition ordered C V := minutes C (after 100) [100] V.
Definition one := [0]%nat.
Definition three := [0; 1; 2]%nat.
Definition four := [0; 1; 2; 3]%nat.

Example table_of_9_1 :
  map (fun m => let C := seq 0 m in (f C, q C, lambda C)) (seq 1 10) =
  [(0,1,1); (0,2,2); (0,2,2); (1,3,3); (1,4,3); (1,4,3); (2,5,3); (2,6,3); (2,6,3); (3,7,3)]%nat.
Proof. reflexivity. Qed.

Example one_teller :
  ordered one (founded [first 1 0 [100]; next 91 9 100 []; next 2 0 1 [91]]) = [[1]; [91; 2]].
Proof. now vm_compute. Qed.

(** The example of safety.md: Ana's block has a payment, and Bo acknowledges it. *)
Example ana_and_bo :
  ordered three (founded [next 91 9 100 []; first 1 0 [91]]) = [] /\
  ordered three (founded [next 91 9 100 []; first 1 0 [91]; first 11 1 [1]]) = [[91; 1]].
Proof. now vm_compute. Qed.

(** Tellers 0, 1 and 2 commit the leader block 1. *)
Definition wave0 :=
  [first 1 0 [100]; first 11 1 [1]; first 21 2 [11]; next 2 0 1 [21]; next 12 1 11 [2]].

(** Teller 0 has also written 5, a rival of 1, which teller 3 saw first. Teller 3
    skips rounds 2 and 3. Tellers 1, 2 and 3 then commit the leader block 14. *)
Definition wave1 :=
  [first 5 0 [100]; first 31 3 [5];
   next 22 2 21 [12]; next 3 0 2 [22]; next 13 1 12 [3]; next 23 2 22 [13];
   next 14 1 13 [23]; next 32 3 31 [14]; next 24 2 23 [32]; next 15 1 14 [24]; next 33 3 32 [15]].

Definition small := founded wave0.
Definition large := founded (wave0 ++ wave1).

Lemma founded_incl a b : incl (founded a) (founded (a ++ b)).
Proof. intros r. unfold founded. rewrite <- !in_rev. simpl. rewrite in_app_iff. tauto. Qed.

Example hypotheses_hold :
  monotone (after 100) /\ incl small large /\ admitted small = true /\ admitted large = true /\
  equivocators four large = f four /\ leaders four small = [1] /\ leaders four large = [1; 14].
Proof. split; [apply after_monotone|]. split; [apply founded_incl | now vm_compute]. Qed.

Example a_teller_skips_rounds :
  map round (filter (fun b => writer b =? 3)%nat (rev (nodes four (after 100) large))) = [1; 4; 5]%nat.
Proof. now vm_compute. Qed.

(** Record 91 makes device 3 the only teller. Its record 31 has seen the anchor 1,
    but no proof that it was committed, so its first block is 32. *)
Example the_tellers_change :
  let V := founded [next 91 9 100 []; first 1 0 [91]; first 31 3 [1]; first 11 1 [1]; next 32 3 31 [11]] in
  let es := epochs (fun C batch => if has batch 91 then [3%nat] else C) (fun C => C) 5 100 three V in
  admitted V = true /\ within_bound V es = true /\
  map seats es = [three; [3%nat]] /\ log es = [[91; 1]; [11; 31; 32]].
Proof. now vm_compute. Qed.

Definition fails_with_one_more C := exists V W,
  incl V W /\ admitted V = true /\ admitted W = true /\ equivocators C W = (f C + 1)%nat /\
  ~ prefix (committed C (after 100) V) (committed C (after 100) W).

Ltac refute a b :=
  exists (founded a), (founded (a ++ b)); split; [apply founded_incl|];
  repeat split; intros [rest E%(f_equal (map key))]; vm_compute in E; discriminate.

(** Teller 0 shows one leader block to teller 1, and another to teller 2. *)
Example three_tellers_one_equivocates : fails_with_one_more three.
Proof. refute [first 5 0 [100]; first 11 1 [5]] [first 1 0 [100]; first 21 2 [1]]. Qed.

(** Tellers 0 and 1 commit 5 with teller 3, and 1 with teller 2. *)
Example four_tellers_two_equivocate : fails_with_one_more four.
Proof.
  refute [first 5 0 [100]; first 15 1 [5]; first 31 3 [15]; next 6 0 5 [31]; next 16 1 15 [6]] wave0.
Qed.
