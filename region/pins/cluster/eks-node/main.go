// Stands in for the parts of an EKS node that the network policy agent relies on.
//
// `eks-node serve <address of the node>` answers the agent as the instance metadata service and the VPC CNI do. Without arguments, it is a CNI
// plugin that runs after `ptp`: it names the interfaces of pods as the VPC CNI does, and tells the agent about the pods.
package main

import (
	"context"
	"crypto/sha1"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"time"

	"github.com/aws/amazon-vpc-cni-k8s/rpc"
	"github.com/containernetworking/cni/pkg/skel"
	"github.com/containernetworking/cni/pkg/types"
	result "github.com/containernetworking/cni/pkg/types/100"
	"github.com/containernetworking/cni/pkg/version"
	"github.com/vishvananda/netlink"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/emptypb"
)

const mode = "standard"

func main() {
	if len(os.Args) == 3 && os.Args[1] == "serve" {
		fmt.Fprintln(os.Stderr, serve(os.Args[2]))
		os.Exit(1)
	}
	skel.PluginMainFuncs(skel.CNIFuncs{Add: add, Del: del}, version.All, "eks-node")
}

type vpcCNI struct {
	rpc.UnimplementedConfigServerBackendServer
}

func (vpcCNI) GetNetworkPolicyConfigs(context.Context, *emptypb.Empty) (*rpc.NetworkPolicyAgentConfigReply, error) {
	return &rpc.NetworkPolicyAgentConfigReply{NetworkPolicyMode: mode}, nil
}

// The agent needs AWS_EC2_METADATA_SERVICE_ENDPOINT=http://127.0.0.1:1338. The address of the VPC CNI is fixed.
func serve(address string) error {
	listener, err := net.Listen("tcp", "127.0.0.1:50051")
	if err != nil {
		return err
	}
	server := grpc.NewServer()
	rpc.RegisterConfigServerBackendServer(server, vpcCNI{})
	go server.Serve(listener)
	return http.ListenAndServe("127.0.0.1:1338", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut {
			w.Header().Set("x-aws-ec2-metadata-token-ttl-seconds", "21600")
			fmt.Fprint(w, "token")
			return
		}
		// The agent asks for nothing else.
		fmt.Fprint(w, address)
	}))
}

// A pod's sandbox, as the container runtime passes it to its plugins.
type sandbox struct {
	types.NetConf
	// Address of the node.
	Node string
	// Socket of the network policy agent. Without it, policies have no effect.
	Agent string

	pod struct {
		types.CommonArgs
		K8S_POD_NAME, K8S_POD_NAMESPACE types.UnmarshallableString
	}
	// What ptp has set up.
	network *result.Result
}

func read(args *skel.CmdArgs) (s sandbox, err error) {
	s.pod.IgnoreUnknown = true
	err = errors.Join(json.Unmarshal(args.StdinData, &s), types.LoadArgs(args.Args, &s.pod), version.ParsePrevResult(&s.NetConf))
	if err == nil && s.PrevResult != nil {
		s.network, err = result.NewResultFromResult(s.PrevResult)
	}
	return s, err
}

func add(args *skel.CmdArgs) error {
	s, err := read(args)
	if err != nil {
		return err
	}
	outside := s.network.Interfaces[0]
	name := fmt.Sprintf("eni%x", sha1.Sum([]byte(s.pod.K8S_POD_NAMESPACE+"."+s.pod.K8S_POD_NAME)))[:14]
	// The previous pod of this name may not have been deleted yet.
	if previous, err := netlink.LinkByName(name); err == nil {
		netlink.LinkDel(previous)
	}
	link, err := netlink.LinkByName(outside.Name)
	if err != nil {
		return err
	}
	err = errors.Join(
		netlink.LinkSetDown(link), netlink.LinkSetName(link, name), netlink.LinkSetUp(link),
		// The kubelet's probes must come from the address of the node, which policies allow, and not from that of the gateway.
		netlink.RouteReplace(&netlink.Route{
			Dst: netlink.NewIPNet(s.network.IPs[0].Address.IP), LinkIndex: link.Attrs().Index, Scope: netlink.SCOPE_LINK, Src: net.ParseIP(s.Node),
		}),
	)
	if err != nil {
		return err
	}
	outside.Name = name
	err = s.tell(func(ctx context.Context, agent rpc.NPBackendClient, name, namespace string) error {
		request := &rpc.EnforceNpRequest{K8S_POD_NAME: name, K8S_POD_NAMESPACE: namespace, NETWORK_POLICY_MODE: mode, InterfaceCount: 1}
		_, err := agent.EnforceNpToPod(ctx, request, grpc.WaitForReady(true))
		return err
	})
	if err != nil {
		return err
	}
	return types.PrintResult(s.network, s.CNIVersion)
}

func del(args *skel.CmdArgs) error {
	s, err := read(args)
	// Without a network, add has failed.
	if err != nil || s.network == nil {
		return err
	}
	// The kubelet can delete a sandbox again when the next pod of the same name runs.
	outside := s.network.Interfaces[0]
	if link, err := netlink.LinkByName(outside.Name); err == nil && link.Attrs().HardwareAddr.String() != outside.Mac {
		return nil
	}
	// An agent that has stopped must not keep the pod from being deleted.
	s.tell(func(ctx context.Context, agent rpc.NPBackendClient, name, namespace string) error {
		_, err := agent.DeletePodNp(ctx, &rpc.DeleteNpRequest{K8S_POD_NAME: name, K8S_POD_NAMESPACE: namespace})
		return err
	})
	return nil
}

func (s sandbox) tell(call func(ctx context.Context, agent rpc.NPBackendClient, name, namespace string) error) error {
	if s.Agent == "" {
		return nil
	}
	connection, err := grpc.NewClient("unix://"+s.Agent, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return err
	}
	defer connection.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	return call(ctx, rpc.NewNPBackendClient(connection), string(s.pod.K8S_POD_NAME), string(s.pod.K8S_POD_NAMESPACE))
}
