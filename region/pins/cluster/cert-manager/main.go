// A component of cert-manager, with the flags that its chart sets: `cert-manager controller|webhook|cainjector|startupapicheck`.
// It has issuers of the types CA, SelfSigned and Vault.
package main

import (
	"context"
	"errors"
	"net"
	"os"
	"time"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	apiextensions "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	kubernetes "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	apiregistration "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/cert-manager/cert-manager/internal/webhook"
	certmanager "github.com/cert-manager/cert-manager/pkg/client/clientset/versioned/scheme"
	"github.com/cert-manager/cert-manager/pkg/controller"
	"github.com/cert-manager/cert-manager/pkg/controller/cainjector"
	"github.com/cert-manager/cert-manager/pkg/healthz"
	"github.com/cert-manager/cert-manager/pkg/logs"
	"github.com/cert-manager/cert-manager/pkg/util"
	"github.com/cert-manager/cert-manager/pkg/util/cmapichecker"
	"github.com/cert-manager/cert-manager/pkg/webhook/options"

	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/approver"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/ca"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/selfsigned"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificaterequests/vault"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/issuing"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/keymanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/readiness"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/requestmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/revisionmanager"
	_ "github.com/cert-manager/cert-manager/pkg/controller/certificates/trigger"
	_ "github.com/cert-manager/cert-manager/pkg/controller/clusterissuers"
	_ "github.com/cert-manager/cert-manager/pkg/controller/issuers"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/ca"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/selfsigned"
	_ "github.com/cert-manager/cert-manager/pkg/issuer/vault"
)

const metricsAddress = ":9402"

var (
	components = map[string]func(context.Context) error{
		"controller": runControllers, "webhook": serveWebhook, "cainjector": injectAuthorities, "startupapicheck": checkAPI,
	}
	flags          = pflag.NewFlagSet("cert-manager", pflag.ExitOnError)
	leaseNamespace = flags.String("leader-election-namespace", "kube-system", "")
	// How long a lease is valid, when its holder gives up, and how often it tries.
	leaseDuration, renewDeadline, retryPeriod = time.Minute, 40 * time.Second, 15 * time.Second
)

func main() {
	logs.InitLogs()
	ctrl.SetLogger(logs.Log)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	run := func(context.Context) error {
		return errors.New("usage: cert-manager controller|webhook|cainjector|startupapicheck")
	}
	if len(os.Args) > 1 && components[os.Args[1]] != nil {
		run = components[os.Args[1]]
	}
	if err := run(ctrl.SetupSignalHandler()); err != nil {
		logs.Log.Error(err, "cert-manager stopped")
		os.Exit(1)
	}
}

// Issues certificates, in one replica at a time.
func runControllers(ctx context.Context) error {
	secrets := flags.String("cluster-resource-namespace", "", "")
	flags.Parse(os.Args[2:])
	factory, err := controller.NewContextFactory(ctx, controller.ContextOptions{
		IssuerOptions: controller.IssuerOptions{ClusterResourceNamespace: *secrets},
		CertificateOptions: controller.CertificateOptions{
			CertificateRequestMinimumBackoffDuration: time.Hour,
			CertificateRequestMaximumBackoffDuration: 32 * time.Hour,
		},
	})
	if err != nil {
		return err
	}
	shared, err := factory.Build()
	if err != nil {
		return err
	}
	listener, err := net.Listen("tcp", ":9403")
	if err != nil {
		return err
	}
	health := healthz.NewServer(20 * time.Second)
	go health.Start(ctx, listener)
	metrics, err := net.Listen("tcp", metricsAddress)
	if err != nil {
		return err
	}
	shared.Metrics.SetupCertificateCollector(shared.SharedInformerFactory.Certmanager().V1().Certificates().Lister())
	go shared.Metrics.NewServer(metrics).Serve(metrics)

	pod, _ := os.Hostname()
	lock, err := resourcelock.New(resourcelock.LeasesResourceLock, *leaseNamespace, "cert-manager-controller",
		shared.Client.CoreV1(), shared.Client.CoordinationV1(), resourcelock.ResourceLockConfig{Identity: pod})
	if err != nil {
		return err
	}
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock: lock, LeaseDuration: leaseDuration, RenewDeadline: renewDeadline, RetryPeriod: retryPeriod,
		ReleaseOnCancel: true,
		WatchDog:        health.LeaderHealthzAdaptor,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(ctx context.Context) {
				for name, build := range controller.Known() {
					control, err := build(factory)
					if err != nil {
						logs.Log.Error(err, "controller does not start", "controller", name)
						os.Exit(1)
					}
					go control.Run(5, ctx)
				}
				shared.SharedInformerFactory.Start(ctx.Done())
				shared.KubeSharedInformerFactory.Start(ctx.Done())
				shared.HTTP01ResourceMetadataInformersFactory.Start(ctx.Done())
			},
			OnStoppedLeading: func() { os.Exit(0) },
		},
	})
	return nil
}

// Validates and completes objects of cert-manager.
func serveWebhook(ctx context.Context) error {
	config, err := options.NewWebhookConfiguration()
	if err != nil {
		return err
	}
	options.AddConfigFlags(flags, config)
	flags.Parse(os.Args[2:])
	server, err := webhook.NewCertManagerWebhookServer(logs.Log, *config)
	if err != nil {
		return err
	}
	return server.Run(ctx)
}

// Writes certificate authorities into the webhook configurations that ask for one.
func injectAuthorities(ctx context.Context) error {
	flags.Parse(os.Args[2:])
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		kubernetes.AddToScheme, certmanager.AddToScheme, apiextensions.AddToScheme, apiregistration.AddToScheme,
	} {
		if err := add(scheme); err != nil {
			return err
		}
	}
	manager, err := ctrl.NewManager(util.RestConfigWithUserAgent(ctrl.GetConfigOrDie(), "cainjector"), ctrl.Options{
		Scheme:                        scheme,
		Client:                        client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}}}},
		Metrics:                       metricsserver.Options{BindAddress: metricsAddress},
		LeaderElection:                true,
		LeaderElectionNamespace:       *leaseNamespace,
		LeaderElectionID:              "cert-manager-cainjector-leader-election",
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 &leaseDuration,
		RenewDeadline:                 &renewDeadline,
		RetryPeriod:                   &retryPeriod,
	})
	if err != nil {
		return err
	}
	err = cainjector.RegisterAllInjectors(ctx, manager, cainjector.SetupOptions{
		EnableCertificatesDataSource: true,
		EnabledReconcilersFor: map[string]bool{
			cainjector.MutatingWebhookConfigurationName:   true,
			cainjector.ValidatingWebhookConfigurationName: true,
			cainjector.APIServiceName:                     true,
			cainjector.CustomResourceDefinitionName:       true,
		},
	})
	if err != nil {
		return err
	}
	return manager.Start(ctx)
}

// Succeeds when the API server accepts objects of cert-manager. The chart's installation waits for it.
func checkAPI(ctx context.Context) error {
	timeout := flags.Duration("wait", time.Minute, "")
	flags.Parse(os.Args[2:])
	checker, err := cmapichecker.New(ctrl.GetConfigOrDie(), os.Getenv("POD_NAMESPACE"))
	if err != nil {
		return err
	}
	var reason error
	err = wait.PollUntilContextTimeout(ctx, time.Second, *timeout, true, func(ctx context.Context) (bool, error) {
		reason = checker.Check(ctx)
		return reason == nil, nil
	})
	return errors.Join(err, reason)
}
