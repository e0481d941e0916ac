(** The five steps of docs/internals/safety.md, for the programs in Minutes.v. *)

From Coq Require Import Lia.
Require Import Minutes Lists.

Section Epoch.

Variable C : list nat.
Variable begun : N -> list N -> bool.
Hypothesis begun_monotone : monotone begun.

Local Notation f := (f C).
Local Notation q := (q C).
Local Notation lambda := (lambda C).
Local Notation wave := (wave C).
Local Notation last_round := (last_round C).
Local Notation leads := (leads C).
Local Notation by_quorum := (by_quorum C).
Local Notation approves := (approves C).
Local Notation ratifies := (ratifies C).
Local Notation final := (final C).
Local Notation predecessor := (predecessor C).
Local Notation chain := (chain C).
Local Notation place := (place C begun).
Local Notation nodes := (nodes C begun).
Local Notation committed := (committed C begun).

(** * Quorums, waves and rounds *)

(** Two quorums overlap in more than f tellers. *)
Lemma quorum_size : length C + f < 2 * q.
Proof.
  unfold Minutes.q, m. generalize (length C + f); intros n.
  pose proof (Nat.mul_succ_div_gt n 2); lia.
Qed.

(** Safety needs nothing else about the length of a wave. *)
Lemma lambda_positive : 0 < lambda.
Proof. unfold Minutes.lambda. destruct (m C =? 1), (f =? 0); lia. Qed.

Lemma wave_rounds b : 0 < round b -> wave b * lambda < round b <= last_round (wave b).
Proof.
  unfold Minutes.wave, Minutes.last_round. pose proof lambda_positive.
  pose proof (Nat.div_mod (round b - 1) lambda).
  pose proof (Nat.mod_upper_bound (round b - 1) lambda). lia.
Qed.

Lemma rho_reaches e bs t : 0 < e ->
  e <= rho bs t <-> exists c, In c bs /\ writer c = t /\ e <= round c.
Proof.
  intros E; unfold rho; induction bs as [|b bs IH]; simpl; [split; [lia | now intros (? & [] & _)]|].
  destruct (Nat.eqb_spec (writer b) t); simpl; rewrite ?Nat.max_le_iff, IH; split.
  - intros [?|(c & ?)]; [exists b | exists c]; tauto.
  - intros (c & [<-|?] & ? & ?); eauto.
  - intros (c & ?); exists c; tauto.
  - intros (c & [<-|?] & ? & ?); [easy|eauto].
Qed.

(** A block is above round e if it sees blocks of at least that round by a quorum. *)
Lemma rho_star_reaches e bs : 0 < e -> e <= rho_star C bs <-> q <= count (fun t => e <=? rho bs t) C.
Proof.
  intros E. unfold rho_star. rewrite nth_descending, count_sort, count_map by auto using sort_descending.
  pose proof quorum_size; lia.
Qed.

Lemma rho_star_mono bs bs' : incl bs bs' -> rho_star C bs <= rho_star C bs'.
Proof.
  intros I. destruct (Nat.eq_0_gt_0_cases (rho_star C bs)) as [|E]; [lia|].
  apply rho_star_reaches; [easy|]. etransitivity; [now apply (rho_star_reaches _ bs E)|].
  apply count_mono; intros t. rewrite !Nat.leb_le, !rho_reaches by easy. intros (c & ? & ?); eauto.
Qed.

(** Whether teller t has a block in [bs] that satisfies [p]. *)
Definition wrote (p : node -> bool) bs t := existsb (fun b => (writer b =? t) && is_block b && p b) bs.

Lemma wrote_spec p bs t :
  wrote p bs t = true <-> exists b, In b bs /\ writer b = t /\ is_block b = true /\ p b = true.
Proof.
  unfold wrote; rewrite existsb_exists. split; intros (b & H); exists b; props; tauto.
Qed.

Lemma by_quorum_spec p bs : by_quorum p bs = true <-> q <= count (wrote p bs) C.
Proof. apply Nat.leb_le. Qed.

Lemma by_quorum_mono p bs bs' : incl bs bs' -> by_quorum p bs = true -> by_quorum p bs' = true.
Proof.
  rewrite !by_quorum_spec; intros I H. etransitivity; [exact H|].
  apply count_mono; intros t. rewrite !wrote_spec. intros (b & ? & ?); eauto.
Qed.

Lemma leads_spec L : leads L = true <->
  0 < round L /\ writer L = leader C (wave L) /\ previous_round L <= wave L * lambda.
Proof. unfold Minutes.leads, is_block; props; tauto. Qed.

(** * Predecessors *)

Lemma latest_spec bs :
  match latest C bs with
  | Some b => In b bs /\ forall a, In a bs -> wave a <= wave b
  | None => bs = []
  end.
Proof.
  induction bs as [|a bs IH]; simpl; [easy|]. destruct (latest C bs) as [b|].
  - destruct IH as [I H]. unfold outranks.
    destruct (Nat.ltb_spec (wave b) (wave a)), (Nat.eqb_spec (wave a) (wave b)), (N.ltb (key a) (key b));
      simpl; (split; [tauto|]); intros x [<-|X]; try specialize (H x X); lia.
  - subst. split; [tauto|]. now intros x [<-|[]].
Qed.

Lemma latest_filter p bs a : In a bs -> p a = true ->
  exists b, latest C (filter p bs) = Some b /\ wave a <= wave b.
Proof.
  intros. assert (I : In a (filter p bs)) by now apply filter_In.
  pose proof (latest_spec (filter p bs)) as S. destruct (latest C _) as [b|]; [|now rewrite S in I].
  exists b; split; [easy | now apply S].
Qed.

Lemma latest_in p bs b : latest C (filter p bs) = Some b -> In b bs /\ p b = true.
Proof. intros E. pose proof (latest_spec (filter p bs)) as S. rewrite E in S. now apply filter_In. Qed.

Lemma predecessor_spec L P : predecessor L = Some P ->
  In P (history L) /\ leads P = true /\ wave P < wave L /\ ratifies L P = true.
Proof. intros [? H]%latest_in. props; tauto. Qed.

Lemma follow_enough n : forall k L, wave L <= n -> wave L <= k -> follow C n L = follow C k L.
Proof.
  induction n; intros [|k] L ? ?; simpl; destruct (predecessor L) as [P|] eqn:E; try easy;
    apply predecessor_spec in E; try lia.
  f_equal; apply IHn; lia.
Qed.

Lemma chain_unfold L :
  chain L = match predecessor L with Some P => chain P ++ [L] | None => [L] end.
Proof.
  unfold Minutes.chain. rewrite (follow_enough _ (S (wave L))) by lia. simpl.
  destruct (predecessor L) as [P|] eqn:E; [|easy].
  apply predecessor_spec in E. f_equal; apply follow_enough; lia.
Qed.

(** * What the argument needs of a graph *)

(** No two nodes have the same ID. *)
Definition unique G := forall a b, In a G -> In b G -> key a = key b -> a = b.

(** G has the ancestors of its nodes, and their rounds follow 9.2. *)
Record graph (G : list node) : Prop := {
  keys_unique : unique G;
  closed : forall b, In b G -> incl (ancestors b) G;
  transitive : forall b c, In b G -> In c (ancestors b) -> incl (ancestors c) (ancestors b);
  rounds : forall b, In b G -> round b = round_of C begun (source b) (ancestors b) }.

(** The [prev] of b is a, or sees a. *)
Definition precedes a b := exists p,
  In p (ancestors b) /\ writer p = writer b /\ previous_round b = round p /\ In a (history p).

(** Teller t is honest: its records are totally ordered. *)
Definition one_chain G t := forall a b, In a G -> In b G -> writer a = t -> writer b = t ->
  a = b \/ precedes a b \/ precedes b a.

Section Steps.

Variable G : list node.
Hypothesis G_graph : graph G.
Variable faulty : nat -> bool.
Hypothesis few_faulty : count faulty C <= f.
Hypothesis others_honest : forall t, faulty t = false -> one_chain G t.

(** Two quorums have an honest teller in common. *)
Lemma honest_in_both a b : q <= count a C -> q <= count b C ->
  exists t, In t C /\ a t = true /\ b t = true /\ one_chain G t.
Proof.
  intros. pose proof quorum_size. destruct (overlap a b faulty C) as (t & ? & ? & ? & ?); [lia|eauto 6].
Qed.

Lemma history_in b c : In b G -> In c (history b) -> In c G.
Proof. intros B [<-|H]; [easy | now apply (closed G G_graph b)]. Qed.

Lemma history_incl b c : In b G -> In c (history b) -> incl (history c) (history b).
Proof.
  intros B [<-|H] x X; [easy|]. right. destruct X as [<-|X]; [easy | now apply (transitive G G_graph b c)].
Qed.

Lemma sees_spec b c : In b G -> In c G -> sees b c = true <-> In c (history b).
Proof.
  intros B I. unfold sees, among, same. rewrite existsb_exists. split.
  - intros (x & X & E%N.eqb_eq). rewrite (keys_unique G G_graph c x); eauto using history_in.
  - exists c; now rewrite N.eqb_refl.
Qed.

Lemma block_spec b : In b G -> 0 < round b ->
  In (writer b) C /\ begun (key b) (map key (ancestors b)) = true /\
  round b = rho_star C (ancestors b) + 1.
Proof.
  intros B. rewrite (rounds G G_graph b B). unfold round_of. destruct (_ && _) eqn:E; [|lia].
  apply andb_prop in E as [(t & ? & <-%Nat.eqb_eq)%existsb_exists ?]. easy.
Qed.

(** ** Step 1. Seeing more lowers no round and loses no ratification *)

Lemma seen_round_le b c : In b G -> In (writer b) C -> In c (history b) -> round c <= round b.
Proof.
  intros B T [<-|H]; [easy|]. destruct (Nat.eq_0_gt_0_cases (round c)) as [|R]; [lia|].
  pose proof (transitive G G_graph b c B H) as I.
  destruct (block_spec c) as (_ & began & ->); [now apply (closed G G_graph b) | easy |].
  rewrite (rounds G G_graph b B). unfold round_of.
  rewrite (begun_monotone _ _ _ _ (incl_map key (incl_cons H I)) began).
  replace (existsb _ C) with true.
  - apply rho_star_mono in I. simpl; lia.
  - symmetry; apply existsb_exists. exists (writer b); now rewrite Nat.eqb_eq.
Qed.

Lemma ratifies_inherited b c L : In b G -> In L G -> In c (history b) ->
  ratifies c L = true -> ratifies b L = true.
Proof.
  intros B IL H. pose proof (history_incl b c B H) as I. unfold Minutes.ratifies.
  rewrite !andb_true_iff, !orb_true_iff, !sees_spec by eauto using history_in.
  intros [? [?|?]]; eauto using by_quorum_mono.
Qed.

Lemma precedes_seen a b : In b G -> precedes a b -> In a (history b).
Proof. intros B (p & P & _ & _ & A). apply (history_incl b p); simpl; auto. Qed.

Lemma precedes_round a b : In b G -> In (writer b) C -> precedes a b -> round a <= previous_round b.
Proof.
  intros B T (p & P & W & -> & A). apply seen_round_le; [now apply (closed G G_graph b) | congruence | easy].
Qed.

(** ** Step 2. At most one leader block of a wave is ratified *)

Lemma approves_alone b L L' : In b G -> In L G -> approves b L = true ->
  In L' (history b) -> leads L' = true -> wave L' = wave L -> L' = L.
Proof.
  intros B IL [_ A%negb_true_iff]%andb_prop I D W.
  apply (keys_unique G G_graph); eauto using history_in.
  destruct (N.eqb_spec (key L') (key L)) as [|E%N.eqb_neq]; [easy|].
  rewrite (proj2 (existsb_exists _ _)) in A; [easy|].
  exists L'. unfold rival, same. now rewrite D, W, E, Nat.eqb_refl.
Qed.

Lemma one_leader_ratified b b' L L' : In b G -> In b' G -> In L G -> In L' G ->
  leads L = true -> leads L' = true -> wave L = wave L' ->
  ratifies b L = true -> ratifies b' L' = true -> L = L'.
Proof.
  intros B B' IL IL' D D' W [_ R]%andb_prop [_ R']%andb_prop.
  destruct (Nat.eqb_spec f 0) as [F|_]; simpl orb in R, R'.
  - (* The leader is honest, and its chain enters the wave once. *)
    apply leads_spec in D as (P & T & Pr), D' as (P' & T' & Pr').
    destruct (block_spec L IL P) as [S _], (block_spec L' IL' P') as [S' _].
    apply wave_rounds in P, P'. rewrite <- W in *.
    assert (H : one_chain G (writer L)) by (apply others_honest, (count_zero _ C); [lia|easy]).
    destruct (H L L') as [E|[E|E]]; try congruence; apply precedes_round in E; auto; lia.
  - (* An honest teller approved both, and its later block sees both. *)
    apply by_quorum_spec in R, R'.
    destruct (honest_in_both _ _ R R')
      as (t & _ & (a & Ia & Ta & _ & A)%wrote_spec & (a' & Ia' & Ta' & _ & A')%wrote_spec & H).
    apply history_in in Ia, Ia'; auto.
    assert (S : In L (history a)) by (apply andb_prop in A; now apply sees_spec).
    assert (S' : In L' (history a')) by (apply andb_prop in A'; now apply sees_spec).
    destruct (H a a') as [<-|[E|E]]; auto.
    + now apply (approves_alone a).
    + apply (approves_alone a'); auto. apply (history_incl a' a); auto using precedes_seen.
    + symmetry; apply (approves_alone a); auto. apply (history_incl a a'); auto using precedes_seen.
Qed.

(** ** Step 3. Every block of a later wave ratifies a final leader *)

Lemma later_blocks_ratify b L : In b G -> In L G -> final G L = true -> wave L < wave b -> ratifies b L = true.
Proof.
  intros B IL [_ F%by_quorum_spec]%andb_prop W. pose proof lambda_positive.
  assert (P : 0 < round b).
  { unfold Minutes.wave at 2 in W. destruct (round b); [|lia]. rewrite Nat.div_0_l in W; lia. }
  assert (E : 0 < last_round (wave L)) by (unfold Minutes.last_round; lia).
  assert (R : last_round (wave L) <= rho_star C (ancestors b)).
  { destruct (block_spec b B P) as (_ & _ & ?). apply wave_rounds in P. unfold Minutes.last_round; nia. }
  apply rho_star_reaches in R; [|easy].
  destruct (honest_in_both _ _ R F) as (t & T & Rt%Nat.leb_le & (s & Is & Ts & _ & S)%wrote_spec & Ht).
  apply rho_reaches in Rt as (c & Ic & Tc & Rc); [|easy]. apply andb_prop in S as [early%Nat.ltb_lt S].
  assert (Bc : In c (history b)) by now right.
  apply (ratifies_inherited b s); auto. destruct (Ht c s) as [<-|[X|X]]; eauto using history_in.
  - apply precedes_round in X; [lia | easy | congruence].
  - apply (history_incl b c); eauto using precedes_seen, history_in.
Qed.

(** ** Step 4. Every leader block of a later wave leads back to it *)

Lemma final_ratified L : final G L = true -> leads L = true /\ exists s, In s G /\ ratifies s L = true.
Proof.
  intros [D F%by_quorum_spec]%andb_prop. split; [easy|].
  destruct (honest_in_both _ _ F F) as (t & _ & (s & ? & _ & _ & [_ ?]%andb_prop)%wrote_spec & _); eauto.
Qed.

Lemma later_leaders_lead_back L : In L G -> final G L = true ->
  forall M, In M G -> wave L < wave M -> prefix (chain L) (chain M).
Proof.
  intros IL F M. induction M as [M IH] using (induction_ltof1 _ wave). intros IM W.
  pose proof (later_blocks_ratify M L IM IL F W) as R. destruct (final_ratified L F) as [D _].
  assert (exists P, predecessor M = Some P /\ wave L <= wave P) as (P & E & WP).
  { apply latest_filter; [apply andb_prop in R; now apply sees_spec | now props]. }
  rewrite (chain_unfold M), E. apply predecessor_spec in E as (IP%history_in & DP & ? & RP); [|easy].
  assert (prefix (chain L) (chain P)) as [rest ->].
  { destruct (Nat.eq_dec (wave L) (wave P)).
    - rewrite (one_leader_ratified M M L P) by easy. apply prefix_refl.
    - apply IH; auto; lia. }
  exists (rest ++ [M]). now rewrite app_assoc.
Qed.

(** ** Step 5. The chain of a final leader extends that of each earlier one *)

Lemma final_chains_extend L M : In L G -> In M G -> final G L = true -> final G M = true ->
  wave L <= wave M -> prefix (chain L) (chain M).
Proof.
  intros IL IM FL FM W. destruct (Nat.eq_dec (wave L) (wave M)); [|apply later_leaders_lead_back; auto; lia].
  destruct (final_ratified L FL) as (? & s & ? & ?), (final_ratified M FM) as (? & s' & ? & ?).
  rewrite (one_leader_ratified s s' L M) by easy. apply prefix_refl.
Qed.

End Steps.

(** * The nodes of an admitted view form such a graph *)

Lemma holds_spec V i : holds V i = true <-> exists r, In r V /\ id r = i.
Proof. unfold holds; rewrite existsb_exists. split; intros (r & H); exists r; now props. Qed.

Lemma admitted_cons r V : admitted (r :: V) = true ->
  admitted V = true /\ (forall p, In p V -> id p <> id r) /\
  (forall i, In i (links r) -> holds V i = true) /\
  (forall i, prev r = Some i -> exists p, In p V /\ author p = author r /\ id p = i).
Proof.
  simpl; props; rewrite !forallb_forall. intros [[[A H] L] P]. repeat split; auto.
  - intros p I E. rewrite (proj2 (holds_spec _ _)) in H; [easy|eauto].
  - intros i E. rewrite E in P. specialize (P i (or_introl eq_refl)).
    apply holds_spec in P as (p & [? ?%Nat.eqb_eq]%filter_In & ?); eauto.
Qed.

Lemma sources V : map source (nodes V) = V.
Proof. induction V; simpl; congruence. Qed.

Lemma nodes_unique V : admitted V = true -> unique (nodes V).
Proof.
  induction V as [|r V IH]; [easy|]. intros (A & fresh & _)%admitted_cons.
  assert (H : forall b, In b (nodes V) -> key b <> id r).
  { intros b B. apply fresh. rewrite <- sources. now apply in_map. }
  intros a b [<-|Ia] [<-|Ib] E; [easy | now destruct (H b) | now destruct (H a) | now apply IH].
Qed.

Lemma lookup_finds G b : unique G -> In b G -> lookup G (key b) = Some b.
Proof.
  intros U B. unfold lookup. destruct (find _ G) as [c|] eqn:E.
  - apply find_some in E as [? ?%N.eqb_eq]. f_equal; auto.
  - apply find_none with (x := b) in E; [|easy]. now rewrite N.eqb_refl in E.
Qed.

Lemma named_in G ids b : In b (named G ids) -> In b G.
Proof.
  intros (i & _ & H)%in_flat_map. destruct (lookup G i) eqn:E; [|easy].
  destruct H as [<-|[]]. now apply find_some in E.
Qed.

Lemma distinct_in G bs : unique G -> incl bs G -> forall x, In x (distinct bs) <-> In x bs.
Proof.
  intros U; induction bs as [|b bs IH]; [easy|]. intros [B I]%incl_cons_inv x. specialize (IH I). simpl.
  destruct (among b _) eqn:E; simpl; rewrite IH; [|easy].
  apply existsb_exists in E as (c & Ic%IH & E%N.eqb_eq). apply U in E; auto. subst.
  split; [tauto | now intros [<-|?]].
Qed.

Lemma place_ancestors G r x : graph G ->
  In x (ancestors (place G r)) <-> exists p, In p (named G (links r)) /\ In x (history p).
Proof.
  intros H. simpl. rewrite (distinct_in G), in_flat_map; [easy | apply H |].
  intros y (p & P%named_in & Y)%in_flat_map. now apply (history_in G H p).
Qed.

Lemma nodes_graph V : admitted V = true -> graph (nodes V).
Proof.
  induction V as [|r V IH]; [now split|]. intros A.
  assert (H : graph (nodes V)) by (apply admitted_cons in A; tauto). split.
  - now apply nodes_unique.
  - intros b [<-|B] x X; right; [|now apply (closed _ H b)].
    apply place_ancestors in X as (p & P%named_in & X); [|easy]. now apply (history_in _ H p).
  - intros b c [<-|B]; [|now apply (transitive _ H)]. intros Ic x X.
    apply place_ancestors in Ic as (p & P & Ic); [|easy]. apply place_ancestors; [easy|].
    exists p; split; [easy|]. apply (history_incl _ H p c); eauto using named_in. now right.
  - intros b [<-|B]; [easy | now apply (rounds _ H)].
Qed.

(** * Step 1 again. A record has the same node in every view, in whatever order *)

Lemma place_stable V G r : unique G -> incl (nodes V) G ->
  (forall i, In i (links r) -> holds V i = true) -> place G r = place (nodes V) r.
Proof.
  intros U I L.
  assert (H : forall ids, incl ids (links r) -> named G ids = named (nodes V) ids).
  { induction ids as [|i ids IH]; [easy|]. intros [Hi%L ?]%incl_cons_inv. simpl. rewrite IH by easy.
    apply holds_spec in Hi as (p & P & <-). rewrite <- sources in P. apply in_map_iff in P as (b & <- & B).
    fold (key b). rewrite !lookup_finds; auto. intros x y ? ?; auto. }
  unfold Minutes.place. rewrite !H; [easy | apply incl_appl, incl_refl | apply incl_refl].
Qed.

Lemma place_in V G r : admitted V = true -> unique G -> incl (nodes V) G -> In r V -> In (place G r) G.
Proof.
  intros A U; induction V as [|p V IH]; [easy|]. apply admitted_cons in A as (A & _ & L & _).
  intros [P I]%incl_cons_inv [->|R]; [now rewrite (place_stable V) | auto].
Qed.

Lemma nodes_stable V W : admitted V = true -> admitted W = true -> incl V W -> incl (nodes V) (nodes W).
Proof.
  intros A AW. pose proof (nodes_unique W AW) as U. induction V as [|r V IH]; [easy|].
  apply admitted_cons in A as (A & _ & L & _). intros [R I]%incl_cons_inv. apply incl_cons; [|auto].
  rewrite <- (place_stable V (nodes W)) by auto. apply (place_in W); auto using incl_refl.
Qed.

(** * A device that does not equivocate has one chain *)

(** [equivocates] is false, as a proposition. *)
Definition forkless V t := forall a b, In a V -> In b V ->
  author a = t -> author b = t -> prev a = prev b -> id a = id b.

Lemma forkless_spec V t : equivocates V t = false -> forkless V t.
Proof.
  intros E a b A B Ta Tb P. destruct (N.eqb_spec (id a) (id b)) as [|D%N.eqb_neq]; [easy|].
  enough (equivocates V t = true) by congruence.
  apply existsb_exists; exists a; split; [apply filter_In; now props|].
  apply existsb_exists; exists b; split; [apply filter_In; now props|].
  unfold same_prev. rewrite D, P. destruct (prev b); [apply N.eqb_refl | easy].
Qed.

Lemma forkless_tail r V t : forkless (r :: V) t -> forkless V t.
Proof. intros H a b ? ?; apply H; now right. Qed.

(** The ID of a device's latest record. *)
Fixpoint tip (V : view) t :=
  match V with [] => None | r :: older => if author r =? t then Some (id r) else tip older t end.

(** x could be the [prev] of a new record without a fork. *)
Definition vacant V t x :=
  (forall i, x = Some i -> exists p, In p V /\ author p = t /\ id p = i) /\
  (forall p, In p V -> author p = t -> prev p <> x).

Lemma prev_vacant r V : admitted (r :: V) = true -> forkless (r :: V) (author r) -> vacant V (author r) (prev r).
Proof.
  intros (_ & fresh & _ & P)%admitted_cons H. split; [easy|].
  intros p I T E. apply (fresh p I), H; simpl; auto.
Qed.

Lemma vacant_tip V t : admitted V = true -> forkless V t -> forall x, vacant V t x -> x = tip V t.
Proof.
  induction V as [|r V IH]; intros A H x [held free].
  { destruct x as [i|]; [|easy]. now destruct (held i) as (? & [] & _). }
  specialize (IH (proj1 (admitted_cons _ _ A)) (forkless_tail _ _ _ H)). simpl.
  assert (X : author r = t /\ x = Some (id r) \/ vacant V t x).
  { unfold vacant. destruct x as [i|].
    - destruct (held i eq_refl) as (p & [<-|?] & ? & <-); [now left|].
      right; split; [intros ? [= <-]; eauto | auto using in_cons].
    - right; split; [easy | auto using in_cons]. }
  destruct (Nat.eqb_spec (author r) t) as [<-|?], X as [[? ?]|X]; try easy; [|auto].
  destruct (free r); simpl; auto. rewrite (IH x X). now apply IH, prev_vacant.
Qed.

Lemma forkless_chain V t : admitted V = true -> forkless V t ->
  one_chain (nodes V) t /\
  forall b, In b (nodes V) -> writer b = t ->
    exists p, tip V t = Some (key p) /\ In p (nodes V) /\ writer p = t /\ In b (history p).
Proof.
  induction V as [|r V IH]; [easy|]. intros A H.
  pose proof (proj1 (admitted_cons _ _ A)) as AV. pose proof (forkless_tail _ _ _ H) as HV.
  destruct (IH AV HV) as [old below_tip]. pose proof (nodes_graph V AV) as HG.
  assert (new : author r = t -> forall b, In b (nodes V) -> writer b = t -> precedes b (place (nodes V) r)).
  { intros <- b B T. destruct (below_tip b B T) as (p & E & P & Tp & S).
    rewrite <- (vacant_tip V _ AV HV _ (prev_vacant r V A H)) in E.
    pose proof (lookup_finds _ p (keys_unique _ HG) P) as F. exists p; repeat split; auto.
    - apply place_ancestors; [easy|]. exists p. unfold links; rewrite E; simpl; rewrite F; simpl; auto.
    - simpl. rewrite E; simpl. rewrite F; simpl. lia. }
  split.
  - intros a b [<-|Ia] [<-|Ib] Ta Tb; auto.
  - intros b B T. simpl tip. destruct (Nat.eqb_spec (author r) t) as [E|E].
    + exists (place (nodes V) r). repeat split; auto; [now left|]. destruct B as [<-|B]; [now left|].
      apply (precedes_seen _ (nodes_graph _ A)); [now left | auto].
    + destruct B as [<-|B]; [easy|]. destruct (below_tip b B T) as (p & ? & ? & ?). exists p; simpl; auto.
Qed.

(** * The claim *)

(** Step 5, for two admitted views. *)
Lemma leaders_grow V W : admitted V = true -> admitted W = true -> incl V W ->
  equivocators C W <= f -> prefix (committed V) (committed W).
Proof.
  intros AV AW I few. apply nodes_stable in I; auto. unfold Minutes.committed.
  destruct (latest C (filter _ (nodes V))) as [L|] eqn:EL; [|now eexists].
  apply latest_in in EL as [IL%I [D F]%andb_prop].
  assert (FL : final (nodes W) L = true) by (apply andb_true_intro; eauto using by_quorum_mono).
  destruct (latest_filter _ _ L IL FL) as (M & EM & later). rewrite EM. apply latest_in in EM as [IM FM].
  apply (final_chains_extend (nodes W) (nodes_graph W AW) (equivocates W)); auto.
  intros t H%forkless_spec. now apply forkless_chain.
Qed.

End Epoch.

Lemma batches_grow a b ordered : prefix a b -> prefix (batches ordered a) (batches ordered b).
Proof.
  intros [rest ->]. revert ordered; induction a as [|L a IH]; intros ordered; [now eexists|].
  cbn [app batches]. edestruct IH as [more ->]. now exists more.
Qed.

Lemma after_monotone anchor : monotone (after anchor).
Proof. intros i a j b I (x & ? & ?)%existsb_exists. apply existsb_exists; eauto using in_cons. Qed.
