// Code generated from api/openapi.yaml by clients/generator/generate. DO NOT EDIT.
package io.paxledger.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigInteger;

/**
 * Part of a response.
 * @param code Null stands for the lines without a code. May be null.
 * @param lines The number of statement lines.
 * @param debits A whole number of minor units from 0 to 2^128-1.
 * @param credits A whole number of minor units from 0 to 2^128-1.
 * @param net On the account's normal side.
 */
public record CodeTotal(
    @JsonProperty("code") String code,
    @JsonProperty("lines") long lines,
    @JsonProperty("debits") BigInteger debits,
    @JsonProperty("credits") BigInteger credits,
    @JsonProperty("net") BigInteger net) {
}
