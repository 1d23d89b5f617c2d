// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import java.util.List;

/** The fields by which you can search transfers and accounts. An update replaces the whole object. Null disables these searches. */
public final class SearchRulesParams extends RequestObject {
  /** The names of the searchable metadata fields. */
  public SearchRulesParams metadata(List<String> value) {
    set("metadata", value);
    return this;
  }

  /** Enables search by word prefixes of the reference. */
  public SearchRulesParams reference(boolean value) {
    set("reference", value);
    return this;
  }

  public SearchRulesParams amount(boolean value) {
    set("amount", value);
    return this;
  }

  /** Makes declined transfers searchable, stores their details, and emits events for them. */
  public SearchRulesParams refused(boolean value) {
    set("refused", value);
    return this;
  }
}
