import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.paxledger.ApiException;
import io.paxledger.Client;
import io.paxledger.Ledger;
import io.paxledger.OutcomeUnknownException;
import io.paxledger.RequestOptions;
import io.paxledger.ResponseInfo;
import io.paxledger.WebhookException;
import io.paxledger.Webhooks;
import io.paxledger.model.AccountChange;
import io.paxledger.model.AnnotationsChange;
import io.paxledger.model.BalanceSheet;
import io.paxledger.model.Customer;
import io.paxledger.model.EventPage;
import io.paxledger.model.ExportQuery;
import io.paxledger.model.FeeLimitParams;
import io.paxledger.model.HoldAdjustment;
import io.paxledger.model.HoldItem;
import io.paxledger.model.LineConditionParams;
import io.paxledger.model.ListAccountsQuery;
import io.paxledger.model.ListEventsQuery;
import io.paxledger.model.ListTransactionsQuery;
import io.paxledger.model.MatchingRuleParams;
import io.paxledger.model.NewLeg;
import io.paxledger.model.NewReconciliationSettings;
import io.paxledger.model.NewTransaction;
import io.paxledger.model.NewTransfer;
import io.paxledger.model.ReadAccountQuery;
import io.paxledger.model.ReadAccountReconciliationQuery;
import io.paxledger.model.ReadBalanceSheetQuery;
import io.paxledger.model.ReadTransactionQuery;
import io.paxledger.model.ReconcileLedgerFileQuery;
import io.paxledger.model.Share;
import io.paxledger.model.Source;
import io.paxledger.model.Transaction;
import io.paxledger.model.TransactionRefund;
import io.paxledger.model.Transfer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** See README.md. */
public final class Driver {
  public static void main(String[] words) throws Exception {
    Client client = Client.fromEnv();
    Ledger ledger = client.ledger();
    switch (words[0]) {
      case "batch" -> ledger.postTransfers(IntStream.range(0, Integer.parseInt(words[2]))
          .mapToObj(n -> new NewTransfer().id(words[1] + "-" + n).debitAccount("bank").creditAccount(words[1]).amount(1)).toList(),
          "0".equals(words[3]) ? new RequestOptions() : new RequestOptions().timeout(Duration.ofSeconds(Long.parseLong(words[3]))))
          .forEach(item -> System.out.println(item.status()));
      case "combine" -> combine(words[1], Integer.parseInt(words[2]));
      case "ids" -> Arrays.stream(words).skip(1).forEach(account -> ids(ledger, account));
      case "accounts" -> ledger.streamAccounts(new ListAccountsQuery().prefix(words[1]).limit(2)).forEach(one -> System.out.println(one.id()));
      case "events" -> events(ledger, Integer.parseInt(words[1]), words.length > 2 ? words[2] : null);
      case "webhook" -> webhook(words);
      case "values" -> values(ledger, words[1], new BigInteger(words[2]));
      case "reconcile" -> reconcile(client, ledger, words[1]);
      case "order" -> order(ledger, words[1]);
      case "advice" -> advice(ledger, words[1]);
      case "void" -> ledger.resolveHolds(List.of(new HoldItem().id("stop").voidHold(words[1])))
          .forEach(item -> System.out.println(item.status() + " " + item.code()));
      case "metadata" -> {
        for (Transfer transfer : Arrays.stream(words).skip(1).map(ledger::readTransfer).toList()) {
          System.out.println(transfer.id() + " " + new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII)
              .writeValueAsString(transfer.metadata()));
        }
      }
      case "audit" -> System.out.println(
          ledger.readLedgerAuditReport(ledger.waitForAudit(ledger.runLedgerAudit().id(), Duration.ofMinutes(2)).result().report()).verdict());
      case "mistakes" -> mistakes(Client.builder().fromEnv().strict(true).build().ledger());
      case "print" -> System.out.println(List.of(client, ledger, Client.builder().fromEnv(), client.createToken()));
      case "preview" -> ledger.previewImport(new byte[Integer.parseInt(words[1])]);
      case "export" -> ledger.export(System.out, new ExportQuery().format("csv"));
      default -> {
        for (String line : new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().toList()) {
          read(line.startsWith("client") ? client : ledger, line.split(" "));
        }
      }
    }
    System.out.flush();
    Runtime.getRuntime().halt(0); // an ordinary exit waits 300 ms for the HTTP client's thread
  }

  private static void reconcile(Client client, Ledger ledger, String account) {
    byte[] file = "date,text,amount,balance\n2021-03-02,Charge,-3.00,-3.00\n".getBytes(StandardCharsets.UTF_8);
    Duration patience = Duration.ofMinutes(1);
    client.waitForReconciliation(ledger.reconcileLedgerFile(file, new ReconcileLedgerFileQuery().account(account)).id(), patience);
    ledger.setReconciliationSettings(account, new NewReconciliationSettings().rules(List.of(new MatchingRuleParams().name("charges")
        .line(new LineConditionParams().text("charge").max(500)).fee(new FeeLimitParams().account("fees")))));
    var settings = ledger.readReconciliationSettings(account);
    System.out.println(settings.version() + " " + settings.rules().get(0).name() + " " + settings.rules().get(0).line().max());
    String job = ledger.reconcileAgain(account).id();
    var fee = client.waitForReconciliation(job, patience).result().suggested().get(0).transfer();
    System.out.println(fee.amount() + " " + fee.creditAccount());
    var state = ledger.readAccountReconciliation(account, new ReadAccountReconciliationQuery().strict(true).through(LocalDate.of(2021, 3, 3)));
    System.out.println(job.equals(state.reconciliationId()) + " " + state.coveredThrough() + " " + state.findings().size());
  }

  private static void advice(Ledger ledger, String account) {
    var late = ledger.resolveHolds(List.of(new HoldItem().id(account + "-late").capture(account + "-hold").amount(1500).advice(true))).get(0);
    Transfer read = ledger.readTransfer(late.id());
    System.out.println(late.status() + " " + read.advice() + " " + read.author().caller());
    var balances = ledger.changeAccount(account, new AccountChange().overdraft(100).force(true)).balances();
    System.out.println(balances.overdraftUsed() + " " + balances.overdraftLeft());
    var items = ledger.postTransfers(List.of(new NewTransfer().debitAccount(account).creditAccount("shop").amount(5).force(true),
        new NewTransfer().debitAccount(account).creditAccount("shop").amount(9000).advice(true)));
    System.out.println(items.get(0).status() + " " + items.get(1).status() + " " + items.get(1).code());
  }

  private static void order(Ledger ledger, String id) {
    List<Source> sources = List.of(new Source().account(id).overdraft(true), new Source().account("bank").unlimited(true));
    ledger.postTransaction(new NewTransaction().id(id).pending(true).transfers(List.of(
        new NewLeg().name("sale").sources(sources).creditAccount("shop").amount(900),
        new NewLeg().name("fee").debitAccount("shop").creditAccount("fees").share(new Share().of("sale").rate("1/3").round("down").max(400)))));
    ledger.adjustTransaction(id, new HoldAdjustment().transfers(Map.of("sale", BigInteger.valueOf(1500))));
    ledger.captureTransaction(id);
    ledger.refundTransaction(id, new TransactionRefund().rest(true));
    ledger.refundTransaction(id, new TransactionRefund().amount(300).force(true).overRefund(true));
    RequestOptions first = new RequestOptions().header("If-Match", "\"0\"");
    ledger.changeAnnotations(id, new AnnotationsChange().annotations(Map.of("case", id, "old", "x")), first);
    try {
      ledger.changeAnnotations(id, new AnnotationsChange().annotations(Map.of("old", "y")), first);
    } catch (ApiException e) {
      System.out.println(e.code());
    }
    ledger.changeAnnotations(id, new AnnotationsChange().annotations(Collections.singletonMap("old", null)));
    Transaction shown = ledger.readTransaction(id, new ReadTransactionQuery().withAnnotations(true));
    shown.transfers().forEach(leg -> System.out.println(leg.name() + " " + leg.captured() + " " + leg.refunded()));
    System.out.println(shown.annotationsVersion() + " " + String.join(" ", shown.annotations().keySet()));
    ledger.streamTransactions(new ListTransactionsQuery().annotations(Map.of("case", id))).forEach(found -> System.out.println(found.id()));
    BalanceSheet sheet = ledger.readBalanceSheet(new ReadBalanceSheetQuery().in("EUR/2").rate(List.of("USD/2:0.5")));
    System.out.println(sheet.in() + " " + sheet.rates().get(0).rate());
    List<String> items = List.of("lamp", "rug");
    ledger.postTransaction(new NewTransaction().id(id + ":cart").customer(new Customer().pays(items).receives(List.of("coupon"))).transfers(List.of(
        new NewLeg().name("lamp").debitAccount("bank").creditAccount("shop").amount(600),
        new NewLeg().name("rug").debitAccount("bank").creditAccount("shop").amount(400),
        new NewLeg().name("coupon").debitAccount("fees").creditAccount("bank").share(new Share().of(items).amount(100)))));
    ledger.refundTransaction(id + ":cart", new TransactionRefund().only(List.of("rug"))).transfers()
        .forEach(leg -> System.out.println(leg.customer() + " " + leg.amount()));
  }

  private static void combine(String account, int count) {
    Ledger ledger = Client.builder().fromEnv().combine(true).timeout(Duration.ofSeconds(8)).build().ledger();
    ledger.readAccount("bank"); // loads the classes
    Phaser together = new Phaser(count + 1);
    IntStream.rangeClosed(1, count).forEach(n -> new Thread(() -> {
      NewTransfer payment = new NewTransfer().id(account + "-" + n).debitAccount(n % 10 == 0 ? "missing" : "bank").creditAccount(account).amount(n);
      together.arriveAndAwaitAdvance();
      try {
        System.out.println(n + " " + ledger.postTransfer(payment).amount());
      } catch (ApiException | OutcomeUnknownException e) {
        System.out.println(n + " " + (e instanceof ApiException error ? error.code() : "unknown"));
      } finally {
        together.arrive();
      }
    }).start());
    together.arriveAndAwaitAdvance();
    together.arriveAndAwaitAdvance();
  }

  private static void ids(Ledger ledger, String account) {
    NewTransfer one = new NewTransfer().debitAccount(account).creditAccount("shop").amount(1);
    NewTransaction whole = new NewTransaction().transfers(List.of(new NewLeg().debitAccount(account).creditAccount("shop").amount(1)));
    System.out.println(ledger.postTransfer(one).id() + " " + ledger.postTransaction(whole).id());
    System.out.println(ledger.postTransfers(List.of(one)).get(0).id());
  }

  private static void mistakes(Ledger ledger) {
    NewTransfer withoutId = new NewTransfer().id(null).debitAccount("a").creditAccount("b").amount(1);
    for (Runnable call : List.<Runnable>of(() -> ledger.cancelTransfer(null), () -> ledger.postTransfer(withoutId),
        () -> ledger.postTransfers(List.of(withoutId)), () -> ledger.refundTransaction("t", new TransactionRefund().transfers(Map.of())))) {
      try {
        call.run();
        System.out.println("sent");
      } catch (IllegalArgumentException e) {
        System.out.println("stopped");
      }
    }
  }

  private static void events(Ledger ledger, int count, String cursor) {
    Iterator<EventPage> pages = ledger.followEvents(new ListEventsQuery().cursor(cursor).start("oldest")).iterator();
    EventPage page = null;
    for (int left = count; left > 0; left -= page.data().size()) {
      page = pages.next();
      page.data().forEach(event -> System.out.println(event.transaction().id()));
    }
    System.out.println(page.nextCursor());
  }

  private static void webhook(String[] words) {
    Map<String, String> headers = Map.of("webhook-id", words[2], "webhook-timestamp", words[3], "webhook-signature", words[4]);
    try {
      System.out.println(
          Webhooks.verify(words[1], headers::get, words[5].getBytes(StandardCharsets.UTF_8)).data().get(0).transaction().transfers().get(0).amount());
    } catch (WebhookException e) {
      System.out.println("invalid");
    }
  }

  private static void values(Ledger ledger, String account, BigInteger amount) {
    NewTransfer payment = new NewTransfer().debitAccount(account + "-source").creditAccount(account).amount(amount).metadata(Map.of("n", 7));
    try {
      ledger.postTransfer(payment, new RequestOptions().unsure());
    } catch (IllegalArgumentException e) {
      System.out.println(e.getMessage().contains("needs the id"));
    }
    payment.id(account + "-1");
    System.out.println(ledger.postTransfer(payment, new RequestOptions().dryRun()).dryRun());
    AtomicReference<ResponseInfo> info = new AtomicReference<>();
    for (int i = 0; i < 2; i++) {
      Transfer transfer = ledger.postTransfer(payment, new RequestOptions().onResponse(info::set));
      System.out.println(transfer.amount().add(BigInteger.ONE) + " " + info.get().replayed() + " " + transfer.metadata().get("n") + " "
          + transfer.committedAt().isAfter(Instant.parse("2001-01-01T00:00:00Z")));
    }
    RequestOptions after = new RequestOptions().after(info.get().consistencyToken());
    System.out.println(ledger.readAccount(account, new ReadAccountQuery().consistency("local"), after).balances().balance().subtract(BigInteger.ONE));
    System.out.println(ledger.changeAccount(account, new AccountChange().lowBalance(5)).lowBalance());
    System.out.println(ledger.changeAccount(account, new AccountChange().frozen("debits")).lowBalance());
    System.out.println(ledger.changeAccount(account, new AccountChange().lowBalance(null)).lowBalance() == null);
  }

  private static Object parsed(String word, Class<?> type) {
    return type == long.class ? Long.valueOf(word) : type == LocalDate.class ? LocalDate.parse(word) : word;
  }

  private static void read(Object owner, String[] words) throws ReflectiveOperationException {
    Method method = Arrays.stream(owner.getClass().getMethods())
        .filter(one -> one.getName().equals(words[1]) && one.getParameterCount() == words.length - 2).findAny().orElseThrow();
    Object[] path = IntStream.range(0, words.length - 2)
        .mapToObj(i -> parsed(words[i + 2], method.getParameterTypes()[i])).toArray();
    try {
      method.invoke(owner, path);
      System.out.println("ok");
    } catch (InvocationTargetException e) {
      System.out.println(e.getCause() instanceof ApiException error ? error.code() : e.getCause());
    }
  }
}
