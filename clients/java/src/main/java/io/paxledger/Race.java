package io.paxledger;

import java.net.http.HttpRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** An attempt, and the hedges that go to other nodes if it is late (docs/reference/client-failover.md). */
final class Race {
  private static final int BODY_BYTES_MAX = 64 << 10;
  /** How often a late attempt is looked at. */
  private static final long LATE_TICK_MS = 50;
  /** These calls all take about the same time, so a late one says something about its node. */
  private static final Pattern QUICK = Pattern.compile(
      "POST /v1/ledgers/[^/]+/(transfers|transactions)(/[^/]+/(capture|post|void|adjust|refund|reverse))?"
      + "|GET /v1/ledgers/[^/]+/(accounts|transfers|transactions)/[^/?]+(/balance)?");

  /** An attempt has either a reply or a silence. */
  record Ended(Node node, Reply reply, Silence silence) {
  }

  private record Running(long beganMs, Future<?> work) {
  }

  /** Another attempt than the one that ended the race may have had an effect. */
  boolean isUnsure;
  private final Transport transport;
  private final Request request;
  private final Set<Node> tried;
  private final Supplier<Transport.Exchange> attempt;
  private final long delayMs;
  private final boolean isQuick;
  private final Map<Node, Running> running = new HashMap<>();
  private final BlockingQueue<Ended> outcomes = new LinkedBlockingQueue<>();
  private int attempts;

  Race(Transport transport, Request request, Set<Node> tried, Supplier<Transport.Exchange> attempt) {
    this.transport = transport;
    this.request = request;
    this.tried = tried;
    this.attempt = attempt;
    delayMs = transport.pace.delayMs();
    isQuick = QUICK.matcher(request.route.method() + " " + request.target()).matches();
  }

  /** Returns the first outcome that settles the call, or else the last one. */
  Ended run(Node first, long deadlineMs) {
    try {
      if (!canOverlap()) {
        return new Ended(first, transport.send(first, attempt.get()), null);
      }
      start(first);
      for (long waitMs = delayMs;; waitMs = LATE_TICK_MS) {
        Ended ended = outcomes.poll(waitMs, TimeUnit.MILLISECONDS);
        if (ended != null && isLast(ended)) {
          return ended;
        }
        if (ended == null && running.size() == 1 && Transport.nowMs() < deadlineMs && !transport.isClosed) {
          hedge(running.keySet().iterator().next());
        }
      }
    } catch (Silence silence) {
      return new Ended(first, null, silence);
    } catch (InterruptedException e) {
      running.values().forEach(one -> one.work().cancel(true));
      Thread.currentThread().interrupt();
      return new Ended(first, null, new Silence(first.origin + ": " + e, e, true, false));
    }
  }

  /** A late copy of a write without an id could undo a later write. */
  private boolean canOverlap() {
    Route route = request.route;
    boolean hasIds = route.identity() != Route.Identity.NONE && route.identity() != Route.Identity.ITSELF || route.path().endsWith("/batch");
    boolean isSmall = request.sink == null && (request.content == null || request.content.length < BODY_BYTES_MAX);
    return transport.hedges && transport.nodes.all.size() > 1 && isSmall && (hasIds || !request.writes());
  }

  /** The token is fetched in the caller's thread. */
  private void start(Node to) throws Silence {
    Transport.Exchange exchange = attempt.get();
    HttpRequest built = transport.build(to, exchange);
    attempts++;
    tried.add(to);
    running.put(to, new Running(Transport.nowMs(), transport.threads.submit(() -> {
      try {
        outcomes.add(new Ended(to, transport.send(to, built, exchange), null));
      } catch (Silence silence) {
        outcomes.add(new Ended(to, null, silence));
      } catch (RuntimeException | Error e) {
        outcomes.add(new Ended(to, null, new Silence(to.origin + ": " + e, e, true, false)));
      }
    })));
  }

  private void hedge(Node late) {
    Node other = transport.nodes.chooseHedge(late, tried);
    if (other == null || Transport.nowMs() - running.get(late).beganMs() < delayMs) {
      return;
    }
    if (late.takeCheck(delayMs)) {
      transport.check(late);
    }
    boolean isDue = late.hasFailed() || isQuick && (late.isSuspect() || transport.pace.allowance.takeNow(0));
    try {
      if (isDue && transport.budget.takeNow(0.5)) {
        start(other);
      }
    } catch (Silence unsent) {
      tried.add(other);
    }
  }

  private boolean isLast(Ended ended) {
    long beganMs = running.remove(ended.node()).beganMs();
    boolean settles = settles(ended.reply());
    // An attempt may carry on what another one began, so not even a 503 says that nothing happened.
    boolean hadNoEffect = ended.reply() == null ? !ended.silence().sent : ended.reply().status() / 100 == 4;
    isUnsure |= attempts > 1 && (settles || !hadNoEffect);
    if (settles && isQuick) {
      transport.pace.allowance.onResponse();
      if (ended.node().noteTime(beganMs, delayMs)) {
        transport.pace.record(Transport.nowMs() - beganMs);
      }
      running.entrySet().stream().filter(loser -> loser.getValue().beganMs() < beganMs).forEach(loser -> loser.getKey().wasOutrun());
    }
    return settles || running.isEmpty();
  }

  /** Returns whether no other attempt can have another outcome. */
  private boolean settles(Reply reply) {
    if (reply == null || reply.status() == 202 || reply.status() == 429 || reply.status() >= 500) {
      return false;
    }
    return reply.status() < 300 || !request.writes() || ApiException.of(reply, request.id).isRecorded();
  }
}
