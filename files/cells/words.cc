#include "files/cells/words.h"

#include <algorithm>
#include <bitset>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr std::string_view kCredits =
    "credit credits creditamount paidin moneyin in deposit deposits inflow haben gutschrift eingang abono "
    "haber avere entrate bij credito ma uznania";
constexpr std::pair<Role, std::string_view> kNames[] = {
    {kAmount,
     "amount sum gross transactionamount betrag umsatz brutto montant importe importo bedrag valor montante "
     "kwota buchungsbetrag castka osszeg belopp tutar"},
    {kAmount, kCredits},
    {kAmountOut,
     "debit debits debitamount amountout paidout moneyout out withdrawal withdrawals outflow soll belastung "
     "ausgang cargo debe dare uscite af debito wn obciazenia"},
    {kFee, "fee fees gebuhr gebuhren gebuehr entgelt frais comision commissione tarifa prowizja oplata"},
    {kNet, "net netamount netto neto"},
    {kBalance,
     "balance runningbalance runningbal saldo kontostand saldonachbuchung solde saldonamutatie "
     "saldopooperacji zustatek egyenleg bakiye"},
    {kDirection,
     "direction debitorcredit dc cd drcr crdr debitcredit creditdebit creditdebitindicator sh sollhaben "
     "sollhabenkennzeichen afbij dk sens"},
    {kCurrency,
     "currency currencycode ccy cur wahrung waehrung whg devise moneda divisa munt muntsoort moeda waluta "
     "devizanem"},
    {kDate,
     "date day booked bookingdate postingdate postdate posteddate transactiondate completeddate buchungstag "
     "buchungsdatum buchung datum dateoperation datedoperation datecomptable fecha fechaoperacion data "
     "datacontabile dataoperazione boekdatum dataksiegowania dataoperacji"},
    {kValueDate,
     "valuedate valuta valutadatum wertstellung datedevaleur datevaleur fechavalor datavaluta datavalor "
     "rentedatum datawaluty"},
    {kReference,
     "reference ref paymentreference invoice invoicenumber referenz beleg belegnummer referencia riferimento "
     "referentie kenmerk betalingskenmerk"},
    {kEndToEndId, "endtoendid endtoendreference kundenreferenzendtoend"},
    {kBankId, "id bankid transactionid fitid transaktionscode"},
    {kBatch, "batch batchid payout payoutid automaticpayoutid sammlerreferenz"},
    {kCounterparty,
     "counterparty payee payer name merchant empfanger auftraggeber auftraggeberempfanger "
     "beguenstigterzahlungspflichtiger beneficiaire beneficiario tegenpartij naamtegenpartij naam "
     "kontrahent"},
    {kText,
     "text description memo details narrative purpose verwendungszweck buchungstext beschreibung libelle "
     "concepto descripcion descrizione causale omschrijving mededelingen descricao opis tytul"},
    {kCode, "type code transactiontype typ umsatzart tipo mutatiesoort"}};

/// "Withdrawal Amt." is "withdrawal".
std::string_view WithoutAmount(std::string_view key) {
  for (std::string_view end : {"amount", "amt"}) {
    if (key.ends_with(end)) return key.substr(0, key.size() - end.size());
  }
  return key;
}

constexpr size_t kLetterPairs = size_t{26} * 26;

/// A number for the first two characters, if both are ASCII letters.
std::optional<size_t> LetterPairOf(std::string_view text) {
  const auto letter = [&](size_t i) { return static_cast<size_t>((text[i] | 0x20) - 'a'); };
  if (text.size() < 2 || letter(0) >= 26 || letter(1) >= 26) return std::nullopt;
  return letter(0) * 26 + letter(1);
}

bool HasWord(std::string_view text, std::string_view words) {
  return std::ranges::any_of(Pieces(text), [&](const std::string& piece) { return Listed(piece, words); });
}

}  // namespace

std::optional<Role> RoleOfName(std::string_view key) {
  for (const auto& [role, words] : kNames) {
    if (Listed(key, words) || (role <= kBalance && Listed(WithoutAmount(key), words))) return role;
  }
  return std::nullopt;
}

bool NamesCredits(std::string_view key) { return Listed(WithoutAmount(key), kCredits); }

bool NamesState(std::string_view key) {
  return Listed(key,
                "state status paymentstatus transactionstatus paymentstate transactionstate buchungsstatus "
                "zahlungsstatus statut etat estado stato stan");
}

bool IsAccountStatus(std::string_view key) {
  return Listed(
      key,
      "active inactive open closed frozen blocked locked suspended dormant overdrawn enabled disabled "
      "aktiv inaktiv offen geschlossen gesperrt");
}

State StateOf(std::string_view key) {
  if (Listed(key,
             "approved processed completed complete booked posted settled paid cleared succeeded success "
             "successful "
             "captured "
             "done executed abgeschlossen gebucht umsatzgebucht bezahlt termine effectue completado "
             "completato eseguito voltooid geboekt concluido zakonczono"))
    return State::kDone;
  return Listed(key,
                "scheduled pending reverted declined denied rejected failed cancelled canceled expired "
                "authorization "
                "authorisation authorized authorised void voided hold onhold unpaid information ausstehend "
                "vorgemerkt umsatzvorgemerkt abgelehnt storniert enattente refuse annule pendiente rechazado "
                "cancelado insospeso rifiutato annullato inbehandeling geweigerd geannuleerd pendente "
                "oczekujace odrzucono")
             ? State::kNotDone
             : State::kUnknown;
}

Summary SummaryOf(std::string_view cell) {
  static const auto kWords = [] {
    absl::flat_hash_map<std::string_view, Summary> words;
    const auto add = [&](Summary summary, std::string_view list) {
      for (std::string_view word : Split(list, " ")) words[word] = summary;
    };
    add(Summary::kTotal,
        "total totals subtotal grandtotal sum balance summe gesamt gesamtsumme gesamtbetrag zwischensumme "
        "saldo kontostand solde somme totale totaal suma razem");
    add(Summary::kBalanceOfADay,
        "balanceasof balanceasat balanceon dailybalance tagessaldo tagesendsaldo kontostandam kontostandvom "
        "saldoam saldoper saldovom soldeau saldoal");
    add(Summary::kOpening, "balanceforward balancebf balancebfwd saldovortrag anfangsbestand");
    add(Summary::kClosing, "balancecf balancecfwd endbestand");
    add(Summary::kOpening,
        "broughtforward openingbalance beginningbalance startingbalance previousbalance "
        "balancebroughtforward anfangssaldo "
        "altersaldo alterkontostand letzterkontostand soldeinitial anciensolde saldoinicial saldoanterior "
        "saldoiniziale "
        "beginsaldo saldopoczatkowe");
    add(Summary::kClosing,
        "carriedforward closingbalance endingbalance balancecarriedforward endsaldo schlusssaldo neuersaldo "
        "neuerkontostand "
        "soldefinal nouveausolde saldofinal saldofinale eindsaldo saldokoncowe");
    return words;
  }();
  // Every cell of every row comes here, and its first letters rule most of them out.
  static const auto kBeginnings = [] {
    std::bitset<kLetterPairs> beginnings;
    for (const auto& [word, summary] : kWords) beginnings.set(LetterPairOf(word).value_or(0));
    return beginnings;
  }();
  Summary summary = Summary::kNone;
  const std::optional<size_t> pair = LetterPairOf(cell);
  if (pair.has_value() ? !kBeginnings[*pair] : cell.size() > 1 && cell[0] == '-' && IsDigit(cell[1]))
    return summary;
  std::string key;
  for (int words = 0; words < 3 && !cell.empty() && !IsDigit(cell.front()); ++words) {
    key += Key(TakeUntil(&cell, " "));
    if (const auto found = kWords.find(key); found != kWords.end()) summary = found->second;
  }
  return summary;
}

bool IsJustSummary(std::string_view cell) {
  return SummaryOf(Key(cell.substr(0, cell.find_first_of(kDigits)))) != Summary::kNone;
}

bool SpeaksOfTotal(std::string_view cell) {
  return HasWord(cell,
                 "total totals subtotal sum summe gesamt insgesamt gesamtsumme gesamtbetrag zwischensumme "
                 "tagessumme monatssumme somme totale "
                 "totaal subtotaal suma razem");
}

bool IsWordForBalance(std::string_view cell) {
  return Listed(Key(cell.substr(0, cell.find_first_of(kDigits))), "balance saldo kontostand solde");
}

bool IsWordForHold(std::string_view cell) {
  constexpr size_t kBytesMax = 16;
  return cell.size() <= kBytesMax && Listed(Key(cell),
                                            "hold onhold pending authorization authorisation vorgemerkt "
                                            "ausstehend enattente pendiente pendente blokada");
}

AccountLabel AccountLabelOf(std::string_view key) {
  if (Listed(key,
             "auftragskonto ibanauftragskonto ibanbban ownaccount myaccount ouraccount owniban eigeneskonto "
             "eigenrekening"))
    return AccountLabel::kOwn;
  const auto has_any = [key](std::string_view parts) {
    return std::ranges::any_of(Split(parts, " "), [key](std::string_view part) { return Holds(key, part); });
  };
  if (has_any("counter tegen gegen contra payee payer beneficiar recipient empfanger partner") &&
      has_any("iban account rekening konto"))
    return AccountLabel::kCounterparty;
  return Listed(key,
                "iban account accountnumber accountno accountnr bankaccount konto kontonummer kontonr "
                "girokonto rekening rekeningnummer "
                "compte numerodecompte cuenta numerodecuenta conto numerrachunku")
             ? AccountLabel::kEither
             : AccountLabel::kNone;
}

bool TitlesWhatIsNotDone(std::string_view cell) {
  return Pieces(cell).size() <= 4 && HasWord(cell, "pending declined vorgemerkte ausstehende");
}

bool NamesMinorUnits(std::string_view name) {
  return HasWord(name, "cent cents pence minor") || Key(name).ends_with("cents");
}

bool MovesNoMoney(std::string_view cell) {
  if (Listed(Key(cell), "pending declined")) return true;
  return HasWord(cell, "authorization authorisation autorisierung autorisation void hold") &&
         !HasWord(cell, "fee capture debit");
}

std::string_view PageOfLanguage(std::string_view text) {
  constexpr std::string_view kWestern = "windows-1252";
  constexpr std::pair<std::string_view, std::string_view> kLanguages[] = {
      {"buchungstag buchungstext datum betrag umsatz verwendungszweck wertstellung soll haben beleg",
       kWestern},
      {"montant libellé solde devise débit crédit référence valeur", kWestern},
      {"fecha importe concepto cargo abono", kWestern},
      {"importo descrizione causale dare avere", kWestern},
      {"datum bedrag omschrijving rekening tegenpartij", kWestern},
      {"valor montante descrição moeda", kWestern},
      {"data kwota waluta operacji kontrahent", "windows-1250"}};
  const std::vector<std::string> pieces = Pieces(text);
  const std::set<std::string> words(pieces.begin(), pieces.end());
  for (const auto& [list, page] : kLanguages) {
    if (std::ranges::count_if(words, [&](const std::string& word) { return Listed(word, list); }) >= 2)
      return page;
  }
  return {};
}

}  // namespace paxledger::files
