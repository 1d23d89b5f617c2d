package io.paxledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.paxledger.model.RequestObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends a batch, and sends again the items that have no outcome yet. */
final class Batch {
  private Batch() {
  }

  /** Throws only if the call changed nothing. */
  static <T> List<T> run(Transport transport, Request request, String name, List<? extends RequestObject> given, Class<T> type) {
    List<Item> items = given.stream().map(one -> new Item(one, request)).toList();
    List<Item> waiting = new ArrayList<>(items);
    long deadlineMs = 0;
    for (int attempts = 1; !waiting.isEmpty(); attempts++) {
      Call call = new Call(transport, request.body(Map.of(name, waiting.stream().map(item -> item.sent).toList())));
      deadlineMs = attempts == 1 ? call.deadlineMs : deadlineMs;
      call.deadlineMs = deadlineMs;
      JsonNode data;
      try {
        data = call.<JsonNode>run(Json.TREE).path("data");
      } catch (OutcomeUnknownException e) {
        waiting.forEach(item -> item.update(MissingNode.getInstance(), true));
        break;
      } catch (ApiException | NotDoneException e) {
        if (attempts == 1) {
          throw e;
        }
        break;
      }
      for (int i = 0; i < waiting.size(); i++) {
        waiting.get(i).update(data.size() == waiting.size() ? data.path(i) : MissingNode.getInstance(), call.isUnsure);
      }
      // An item with errors was invalid, and would be so again.
      waiting.removeIf(item -> !item.is("in_doubt") && !item.is("aborted") || item.result.has("errors"));
      if (!waiting.isEmpty() && !call.pause(attempts, 0)) {
        break;
      }
    }
    return items.stream().map(item -> Json.MAPPER.convertValue(item.result, type)).toList();
  }

  private static final class Item {
    final Map<String, Object> sent;
    ObjectNode result;

    Item(RequestObject given, Request request) {
      sent = given.toJson();
      request.noteMistakes(sent);
      String id = sent.computeIfAbsent("id", name -> request.generatedId() + request.homeSuffix(given.toJson())).toString();
      result = Json.MAPPER.createObjectNode().put("id", id).put("status", "aborted");
    }

    boolean is(String status) {
      return status.equals(result.path("status").asText());
    }

    /** {@code latest} is what the last call said about the item, if anything. */
    void update(JsonNode latest, boolean isUnsure) {
      boolean mayBeBooked = isUnsure || is("in_doubt");
      ObjectNode before = result;
      result = Json.MAPPER.createObjectNode().put("status", "in_doubt");
      boolean isOther = Request.isOtherId(latest.path("id").textValue(), before.get("id").asText());
      if (latest instanceof ObjectNode fields && (!isOther || "invalid".equals(latest.path("status").asText()))) {
        result.setAll(fields);
      }
      result.set("id", before.get("id"));
      // These two describe only the latest attempt.
      if (mayBeBooked && (is("aborted") || is("invalid"))) {
        result.put("status", "in_doubt").remove("retryable");
      }
      if (is("in_doubt") && !result.has("recovery")) {
        result.set("recovery", before.get("recovery"));
      }
    }
  }
}
