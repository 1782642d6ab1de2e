package io.orcastrike.grpc;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives each channel the addresses from gRPC's own resolver in a different order. A channel
 * connects to the first address that accepts, so consecutive channels reach different servers.
 *
 * <p>Immutable.
 */
final class AddressOrder extends NameResolver.Factory {
  private final int channel;

  /** Creates the order for the channel with this number. */
  AddressOrder(int channel) {
    this.channel = channel;
  }

  @Override
  public String getDefaultScheme() {
    return "dns";
  }

  @Override
  public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
    NameResolver resolver =
        NameResolverRegistry.getDefaultRegistry().asFactory().newNameResolver(target, args);
    return resolver == null ? null : new Reordering(resolver);
  }

  /** The other IP version comes last: it leads to the same servers, and may have no route. */
  private List<EquivalentAddressGroup> reorder(List<EquivalentAddressGroup> found) {
    List<EquivalentAddressGroup> preferred = new ArrayList<>();
    List<EquivalentAddressGroup> others = new ArrayList<>();
    found.forEach(
        each -> (isIpv6(each) == isIpv6(found.getFirst()) ? preferred : others).add(each));
    int count = preferred.size();
    if (count > 1) {
      preferred.sort(Comparator.comparing(Object::toString)); // DNS may shuffle its answers
      Collections.rotate(preferred, channel);
      // The channels of a dead address must not all move to the same server.
      Collections.rotate(preferred.subList(1, count), channel / count);
    }
    preferred.addAll(others);
    return preferred;
  }

  private static boolean isIpv6(EquivalentAddressGroup group) {
    return group.getAddresses().getFirst() instanceof InetSocketAddress socket
        && socket.getAddress() instanceof Inet6Address;
  }

  private final class Reordering extends NameResolver {
    private final NameResolver resolver;

    Reordering(NameResolver resolver) {
      this.resolver = resolver;
    }

    /** Unlike {@code Listener2}, this listener is the same in all versions of gRPC. */
    @Override
    public void start(Listener listener) {
      resolver.start(
          new Listener() {
            @Override
            public void onAddresses(List<EquivalentAddressGroup> found, Attributes attributes) {
              listener.onAddresses(reorder(found), attributes);
            }

            @Override
            public void onError(Status error) {
              listener.onError(error);
            }
          });
    }

    @Override
    public String getServiceAuthority() {
      return resolver.getServiceAuthority();
    }

    @Override
    public void refresh() {
      resolver.refresh();
    }

    @Override
    public void shutdown() {
      resolver.shutdown();
    }
  }
}
