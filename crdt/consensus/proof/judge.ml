(* Reads the graphs that proved_test.go writes, and copies them with the verdicts
   of the proved definitions. That file describes the format. This one adds only
   parsing, printing and a state machine whose state is the list of tellers. *)

module P = Proved

(* Conversions between OCaml's numbers and Coq's. *)
let rec to_nat n = if n = 0 then P.O else P.S (to_nat (n - 1))
let rec of_nat = function P.O -> 0 | P.S n -> of_nat n + 1
let to_id n = P.N.of_nat (to_nat n)
let of_id i = of_nat (P.N.to_nat i)

let parse_numbers s =
  String.split_on_char ' ' s |> List.filter (( <> ) "") |> List.map int_of_string

let format_numbers ns = String.concat " " (List.map string_of_int ns)
let format_ids ids = format_numbers (List.map of_id ids)
let format_set blocks = format_numbers (List.sort compare (List.map (fun b -> of_id (P.key b)) blocks))
let last l = List.hd (List.rev l)

(* Returns a line's record, and the tellers that it elects, if any. *)
let parse_record line =
  match List.map parse_numbers (String.split_on_char '=' line) with
  | [ id :: device :: prev :: parents; elected ] ->
      let prev = if prev < 0 then None else Some (to_id prev) in
      let record = P.{ id = to_id id; author = to_nat device; prev; parents = List.map to_id parents } in
      (record, List.map to_nat elected)
  | _ -> failwith line

(* Prints the verdicts of the latest epoch on its latest record. *)
let print_verdicts line epochs =
  let P.{ seats; graph_of = nodes; _ } = last epochs in
  let b = List.hd nodes in
  let leaders = List.filter (P.leads seats) nodes in
  let ratified = if P.is_block b then List.filter (P.ratifies seats b) leaders else [] in
  let chain = if P.leads seats b then P.chain seats b else [] in
  let final = List.filter (P.final seats nodes) leaders in
  Printf.printf "%s|%d|%s|%s|%s|%s\n" line (of_nat b.round) (format_set ratified) (format_set chain)
    (format_set final) (format_ids (List.map last (P.log epochs)))

(* The first record founds the co-op. Each is judged in the view that ends with it. *)
let judge_graph tellers lines =
  let records = List.map parse_record lines in
  let elections = List.map (fun (r, elected) -> (r.P.id, elected)) records in
  let apply_record seats id = match List.assoc id elections with [] -> seats | elected -> elected in
  let founding = fst (List.hd elections) in
  let founders = List.map to_nat (parse_numbers tellers) in
  let epochs_of view =
    P.epochs (List.fold_left apply_record) Fun.id (to_nat (List.length view)) founding founders view
  in
  let add older line (record, _) =
    print_verdicts line (epochs_of (record :: older));
    record :: older
  in
  Printf.printf "tellers %s\n" tellers;
  let view = List.fold_left2 add [] lines records in
  assert (P.admitted view);
  let epochs = epochs_of view in
  let equivocators = List.map (fun e -> of_nat (P.equivocators e.P.seats view)) epochs in
  let batches = List.map format_ids (P.log epochs) in
  Printf.printf "end|%s|%s\n" (format_numbers equivocators) (String.concat "," batches)

let rec read_records earlier =
  match read_line () with
  | "end" -> List.rev earlier
  | line -> read_records (line :: earlier)

let () =
  try
    while true do
      Scanf.sscanf (read_line ()) "tellers %[0-9 ]" (fun tellers -> judge_graph tellers (read_records []))
    done
  with End_of_file -> ()
