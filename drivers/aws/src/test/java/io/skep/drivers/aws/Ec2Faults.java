package io.skep.drivers.aws;

import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.SimulatedTime;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The contract's faults in EC2's terms, which {@link StrictEc2} applies to each request. */
final class Ec2Faults implements CloudFaults {

    private static final Pattern CREATED = Pattern.compile("<(?:groupId>(sg-\\w+)|instanceId>(i-\\w+))<");

    final SimulatedTime time = new SimulatedTime();
    private final Map<String, Integer> hiddenReads = new HashMap<>();
    private int throttled;
    private int lag;
    private int validRequests = Integer.MAX_VALUE;
    private int mutationsUntilLoss;
    private boolean paginated;
    private boolean lost;
    private boolean addressChanges;
    private boolean restarted;
    private String shortage = "";

    /** Returns the error code with which EC2 refuses the request. */
    synchronized Optional<String> refusal(String action) {
        if (validRequests-- <= 0) {
            return Optional.of("RequestExpired");
        }
        if (throttled > 0) {
            throttled--;
            return Optional.of("RequestLimitExceeded");
        }
        return Optional.of(shortage).filter(code -> !code.isEmpty() && action.equals("RunInstances"));
    }

    synchronized boolean startsWithEmptyPage(Map<String, String> request) {
        return paginated
                && request.containsKey("Filter.1.Name")
                && !request.containsKey("NextToken")
                && !"DescribeVpcs".equals(request.get("Action"));
    }

    /** Returns the response as the client receives it. */
    synchronized String deliver(String action, String body) throws IOException {
        if (action.startsWith("Describe")) {
            String prefix = action.equals("DescribeInstances") ? "i-" : "sg-";
            for (Map.Entry<String, Integer> hidden : hiddenReads.entrySet()) {
                if (hidden.getValue() > 0 && hidden.getKey().startsWith(prefix) && body.contains(hidden.getKey())) {
                    hidden.setValue(hidden.getValue() - 1);
                    return "<" + action + "Response/>";
                }
            }
            return restarted ? body.replaceAll("<ipAddress>[^<]*", "<ipAddress>203.0.113.9") : body;
        }
        restarted |= addressChanges && action.equals("StartInstances");
        if (action.equals("RunInstances") || action.equals("CreateSecurityGroup")) {
            Matcher ids = CREATED.matcher(body);
            while (ids.find()) {
                hiddenReads.putIfAbsent(ids.group(ids.group(1) == null ? 2 : 1), lag);
            }
        }
        if (--mutationsUntilLoss == 0) {
            lost = true;
            throw new IOException("connection reset");
        }
        return body;
    }

    @Override
    public synchronized Duration throttle(int requests) {
        throttled = requests;
        return Duration.ZERO;
    }

    @Override
    public Duration waited() {
        return time.slept();
    }

    @Override
    public synchronized void paginate() {
        paginated = true;
    }

    @Override
    public synchronized void lagReads(int reads) {
        lag = reads;
    }

    @Override
    public synchronized boolean expireTokenAfter(int requests) {
        validRequests = requests;
        return false;
    }

    @Override
    public synchronized void exhaustCapacity() {
        shortage = "InsufficientInstanceCapacity";
    }

    @Override
    public synchronized void exhaustQuota() {
        shortage = "VcpuLimitExceeded";
    }

    @Override
    public synchronized void loseResponseTo(int mutation) {
        mutationsUntilLoss = mutation;
        lost = false;
    }

    @Override
    public synchronized boolean responseWasLost() {
        return lost;
    }

    @Override
    public synchronized void changeAddressOnStart() {
        addressChanges = true;
    }

    @Override
    public synchronized void clear() {
        hiddenReads.clear();
        throttled = 0;
        lag = 0;
        validRequests = Integer.MAX_VALUE;
        mutationsUntilLoss = 0;
        paginated = false;
        addressChanges = false;
        restarted = false;
        shortage = "";
    }
}
