(** What is proved. The statements use only the definitions of Minutes.v and
    Epochs.v, so the other files need no review: Coq checks them. *)

Require Import Minutes Epochs Lists Steps EpochSteps.

(** * Within one epoch *)

(** If one view contains another, and at most f tellers equivocate in the larger
    one, the smaller one's leaders and batches are a prefix of the larger one's. *)
Theorem minutes_only_grow C begun ordered (small large : view) :
  monotone begun -> admitted small = true -> admitted large = true -> incl small large ->
  equivocators C large <= f C ->
  prefix (committed C begun small) (committed C begun large) /\
  prefix (minutes C begun ordered small) (minutes C begun ordered large).
Proof. intros; split; [|apply batches_grow]; now apply leaders_grow. Qed.

(** Two nodes agree if at most f tellers equivocate in a view that contains both. *)
Corollary nodes_agree C begun ordered (a b both : view) :
  monotone begun -> admitted a = true -> admitted b = true -> admitted both = true ->
  incl a both -> incl b both -> equivocators C both <= f C ->
  prefix (minutes C begun ordered a) (minutes C begun ordered b) \/
  prefix (minutes C begun ordered b) (minutes C begun ordered a).
Proof. intros. apply prefixes_comparable with (minutes C begun ordered both); now apply minutes_only_grow. Qed.

(** * Across epochs *)

(** If at most f tellers of each of its epochs equivocate in the larger view, the
    smaller view's batches are a prefix of its own. This holds for every state
    machine, and however many epochs one reads. *)
Theorem log_only_grows (state : Type) apply_batch tellers (s : state) n founding (small large : view) :
  let epochs_of := epochs apply_batch tellers n founding s in
  admitted small = true -> admitted large = true -> incl small large ->
  within_bound large (epochs_of large) = true ->
  prefix (log (epochs_of small)) (log (epochs_of large)).
Proof. intros. apply epochs_grow; unfold alike; auto using after_monotone. Qed.
