package io.paxledger;

import io.paxledger.model.Endpoint;
import io.paxledger.model.EndpointList;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The configured endpoints in their order, then those that the cluster lists. Safe for several threads. */
final class Nodes {
  private static final int NODES_MAX = 1024;

  volatile List<Node> all;
  /** Of the first list. It is sent with each request from then on, so that a cluster with other data accepts none. */
  volatile String booksId;
  private final String dataCentre;
  private long version = -1;
  private long discoverAtMs = Long.MIN_VALUE;
  private int turn;

  Nodes(List<String> seeds, String dataCentre) {
    if (seeds.isEmpty()) {
      throw new IllegalArgumentException("no endpoint is given");
    }
    for (String seed : seeds) {
      if (originOf(seed) == null) {
        throw new IllegalArgumentException("'" + seed + "' is not an https URL" + (seed.contains("_") ? ". Java allows no _ in a host name" : ""));
      }
    }
    this.all = seeds.stream().map(seed -> new Node(originOf(seed), true)).toList();
    this.dataCentre = dataCentre;
  }

  private static String originOf(String url) {
    try {
      URI parsed = new URI(url == null ? "" : url.strip());
      if (!"https".equals(parsed.getScheme()) || parsed.getHost() == null) {
        return null;
      }
      // /v1 is the API's own path, and not a gateway's.
      return "https://" + parsed.getRawAuthority().toLowerCase(Locale.ROOT) + parsed.getRawPath().replaceFirst("^/v1(/.*)?$|/+$", "");
    } catch (URISyntaxException e) {
      return null;
    }
  }

  /** Returns the best node that a call has not tried yet. Those of the preferred data centre take turns. */
  synchronized Node choose(Set<Node> tried, int rank) {
    if (tried.containsAll(all)) {
      tried.clear();
    }
    List<Node> best = new ArrayList<>();
    int least = Integer.MAX_VALUE;
    for (Node node : all) {
      int cost = costOf(tried.contains(node), node.hasFailed(), node.isSpare, node.isSlow(), node.shedsAlone(rank), !isNear(node));
      if (cost < least) {
        best.clear();
        least = cost;
      }
      if (cost == least) {
        best.add(node);
      }
    }
    return best.get(isNear(best.get(0)) ? Math.floorMod(turn++, best.size()) : 0);
  }

  /** Prefers another data centre, because a fault may be that of a whole one. Also returns null under overload. */
  Node chooseHedge(Node late, Set<Node> tried) {
    if (all.stream().anyMatch(Node::isShedding)) {
      return null;
    }
    return all.stream().filter(node -> !tried.contains(node) && !node.hasFailed() && !node.isSlow())
        .min(Comparator.comparingInt(node -> costOf(node.isSpare, Objects.equals(node.dataCentre, late.dataCentre), !isNear(node)))).orElse(null);
  }

  /** Takes the drawbacks of a node, the worst first. */
  private static int costOf(boolean... drawbacks) {
    int cost = 0;
    for (boolean isBad : drawbacks) {
      cost = 2 * cost + (isBad ? 1 : 0);
    }
    return cost;
  }

  private boolean isNear(Node node) {
    return dataCentre != null && dataCentre.equals(node.dataCentre);
  }

  /** Returns whether the caller should read the list now. If so, it must call {@link #endDiscovery}. */
  synchronized boolean takeDiscovery(String header) {
    if (header == null || !header.matches("\\d{1,18}") || Long.parseLong(header) <= version || Transport.nowMs() < discoverAtMs) {
      return false;
    }
    discoverAtMs = Long.MAX_VALUE;
    return true;
  }

  synchronized void endDiscovery(EndpointList list, long againAfterMs) {
    discoverAtMs = Transport.nowMs() + againAfterMs;
    if (list == null || list.books() == null || !list.books().matches("[!-~]+") || list.data() == null) {
      return;
    }
    booksId = booksId == null ? list.books() : booksId;
    if (!booksId.equals(list.books()) || list.version() < version) {
      return;
    }
    version = list.version();
    Map<String, Endpoint> listed = new LinkedHashMap<>();
    list.data().stream().limit(NODES_MAX).forEach(entry -> listed.put(originOf(entry.url()), entry));
    listed.remove(null);
    List<Node> kept = new ArrayList<>(all);
    kept.removeIf(node -> !node.isSeed && !listed.containsKey(node.origin));
    for (String origin : listed.keySet()) {
      if (kept.stream().noneMatch(node -> node.origin.equals(origin))) {
        kept.add(new Node(origin, false));
      }
    }
    for (Node node : kept) {
      Endpoint entry = listed.get(node.origin);
      node.dataCentre = entry == null ? null : entry.dataCentre();
      node.isSpare = !listed.isEmpty() && (entry == null || !"active".equals(entry.state()));
    }
    all = List.copyOf(kept);
  }
}
