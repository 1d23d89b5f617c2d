package io.paxledger;

import io.paxledger.model.AuditReport;
import io.paxledger.model.EventPage;
import io.paxledger.model.ListEventsQuery;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * One ledger. A write without an id gets one, which all its attempts share. If a payment must not double when your program crashes, choose the
 * id yourself and store it before the call.
 */
public final class Ledger extends LedgerOperations {
  /** Below the 15 s after which many proxies give up. */
  private static final long EVENTS_WAIT_SECONDS = 10;

  Ledger(Transport transport, String name) {
    super(transport, name);
  }

  public String name() {
    return ledger;
  }

  /** Returns the job when it is done. Throws a {@link JobException} if it fails, or does not end in time. */
  public AuditReport waitForAudit(String jobId, Duration timeout) {
    return Jobs.await(jobId, timeout, this::readLedgerAuditReport, AuditReport::status, AuditReport::failure);
  }

  /**
   * Returns an endless stream of pages of events, which waits for new ones. The types default to all. Store each page's next cursor together with
   * its effects, and pass it as the cursor next time. Then you miss and repeat no event.
   */
  public Stream<EventPage> followEvents(ListEventsQuery query) {
    return followEvents(query, new RequestOptions());
  }

  /** See {@link #followEvents(ListEventsQuery)}. */
  public Stream<EventPage> followEvents(ListEventsQuery query, RequestOptions options) {
    Request request = new Request(Routes.LIST_EVENTS, options, ledger).query(query.toJson());
    request.query.putIfAbsent("types", "all");
    request.waits = Duration.ofSeconds((Long) request.query.computeIfAbsent("wait", name -> EVENTS_WAIT_SECONDS));
    return Pages.lazily(pages -> {
      if (request.query.get("cursor") != null) {
        request.query.remove("start");
      }
      EventPage page = Call.run(transport, request, Json.type(EventPage.class));
      request.query.put("cursor", page.nextCursor());
      if (!page.data().isEmpty()) {
        pages.add(page);
      }
      return true;
    });
  }
}
