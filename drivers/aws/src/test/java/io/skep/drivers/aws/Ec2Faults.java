package io.skep.drivers.aws;

import io.skep.drivers.contract.InjectedFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The contract's faults in EC2's terms, which {@link StrictEc2} applies to each request. */
final class Ec2Faults extends InjectedFaults {

    private static final Pattern CREATED = Pattern.compile("<(?:groupId>(sg-\\w+)|instanceId>(i-\\w+))<");

    private final Set<String> ids = new HashSet<>();
    private boolean restarted;

    Ec2Faults() {
        super(Duration.ZERO, Token.FIXED);
    }

    /** Returns the error code with which EC2 refuses the request. */
    synchronized Optional<String> refusal(String action) {
        if (expiresToken()) {
            return Optional.of("RequestExpired");
        }
        if (throttles()) {
            return Optional.of("RequestLimitExceeded");
        }
        if (action.equals("RunInstances") && isOutOfCapacity()) {
            return Optional.of("InsufficientInstanceCapacity");
        }
        return action.equals("RunInstances") && isOverQuota() ? Optional.of("VcpuLimitExceeded") : Optional.empty();
    }

    synchronized boolean startsWithEmptyPage(Map<String, String> request) {
        return isPaginated()
                && request.containsKey("Filter.1.Name")
                && !request.containsKey("NextToken")
                && !"DescribeVpcs".equals(request.get("Action"));
    }

    /** Returns the response as the client receives it. */
    synchronized String deliver(String action, String body) throws IOException {
        if (action.startsWith("Describe")) {
            String prefix = action.equals("DescribeInstances") ? "i-" : "sg-";
            for (String id : ids) {
                if (id.startsWith(prefix) && body.contains(id) && omits(id)) {
                    return "<" + action + "Response/>";
                }
            }
            return restarted && changesAddressOnStart()
                    ? body.replaceAll("<ipAddress>[^<]*", "<ipAddress>203.0.113.9")
                    : body;
        }
        restarted |= changesAddressOnStart() && action.equals("StartInstances");
        if (action.equals("RunInstances") || action.equals("CreateSecurityGroup")) {
            CREATED.matcher(body)
                    .results()
                    .map(match -> match.group(match.group(1) == null ? 2 : 1))
                    .filter(ids::add)
                    .forEach(this::created);
        }
        if (losesResponse()) {
            throw new IOException("connection reset");
        }
        return body;
    }
}
