import * as ec2 from '@aws-sdk/client-ec2';
import * as kms from '@aws-sdk/client-kms';
import * as s3 from '@aws-sdk/client-s3';
import type { EnvironmentInput } from '../../../config/environment';
import { awsAccess } from '../../context';

const Bucket = 'acme-states';

/** Folder of the environment `trial` in the bucket. */
const folder = 'strongroom/trial/';

/** Another team, which creates a VPC, two keys and a bucket without Strongroom. */
export class Owner {
  private readonly ec2: ec2.EC2Client;
  private readonly kms: kms.KMSClient;
  private readonly s3: s3.S3Client;
  private vpcId = '';
  private keys: readonly string[] = [];

  constructor(private readonly region: string) {
    this.ec2 = new ec2.EC2Client(awsAccess({ region }));
    this.kms = new kms.KMSClient(awsAccess({ region }));
    this.s3 = new s3.S3Client(awsAccess({ region }));
  }

  /** Creates the parts. The VPC has no DNS host names, and the bucket no versioning, until {@link mend}. */
  async create(): Promise<EnvironmentInput['existing']> {
    const [sealKey, keyArn] = [await this.createKey('vault'), await this.createKey('states')];
    this.keys = [sealKey, keyArn];
    const CreateBucketConfiguration = { LocationConstraint: this.region as s3.BucketLocationConstraint };
    await this.s3.send(new s3.CreateBucketCommand({ Bucket, CreateBucketConfiguration }));
    const blocks = { BlockPublicAcls: true, IgnorePublicAcls: true, BlockPublicPolicy: true };
    const PublicAccessBlockConfiguration = { ...blocks, RestrictPublicBuckets: true };
    await this.s3.send(new s3.PutPublicAccessBlockCommand({ Bucket, PublicAccessBlockConfiguration }));
    for (const Key of ['payments/terraform.tfstate', 'strongroom/trial2/trial2-vault/terraform.tfstate']) {
      await this.s3.send(new s3.PutObjectCommand({ Bucket, Key, Body: '{}' }));
    }
    return { network: await this.createNetwork(), sealKey, stateBucket: { name: Bucket, keyArn } };
  }

  async mend(): Promise<void> {
    await this.ec2.send(new ec2.ModifyVpcAttributeCommand({ VpcId: this.vpcId, EnableDnsHostnames: { Value: true } }));
    await this.s3.send(new s3.PutBucketVersioningCommand({ Bucket, VersioningConfiguration: { Status: 'Enabled' } }));
  }

  /** Everything that AWS reports of the parts, except for the objects in {@link folder}. */
  async describe(): Promise<unknown> {
    const inVpc = { Filters: [{ Name: 'vpc-id', Values: [this.vpcId] }] };
    const ofVpc = [
      this.ec2.send(new ec2.DescribeVpcsCommand(inVpc)),
      this.ec2.send(new ec2.DescribeSubnetsCommand(inVpc)),
      this.ec2.send(new ec2.DescribeRouteTablesCommand(inVpc)),
      this.ec2.send(new ec2.DescribeSecurityGroupsCommand(inVpc)),
      this.ec2.send(new ec2.DescribeNetworkAclsCommand(inVpc)),
      this.ec2.send(new ec2.DescribeNetworkInterfacesCommand(inVpc)),
      this.ec2.send(new ec2.DescribeVpcEndpointsCommand(inVpc)),
      this.ec2.send(new ec2.DescribeNatGatewaysCommand({})),
      this.ec2.send(new ec2.DescribeFlowLogsCommand({})),
      ...(['enableDnsSupport', 'enableDnsHostnames'] as const).map((Attribute) =>
        this.ec2.send(new ec2.DescribeVpcAttributeCommand({ VpcId: this.vpcId, Attribute })),
      ),
    ];
    const ofKeys = this.keys.flatMap((KeyId) => [
      this.kms.send(new kms.DescribeKeyCommand({ KeyId })),
      this.kms.send(new kms.GetKeyPolicyCommand({ KeyId, PolicyName: 'default' })),
      this.kms.send(new kms.GetKeyRotationStatusCommand({ KeyId })),
      this.kms.send(new kms.ListAliasesCommand({ KeyId })),
      this.kms.send(new kms.ListGrantsCommand({ KeyId })),
      this.kms.send(new kms.ListResourceTagsCommand({ KeyId })),
    ]);
    const ofBucket = [
      this.s3.send(new s3.GetBucketVersioningCommand({ Bucket })),
      this.s3.send(new s3.GetPublicAccessBlockCommand({ Bucket })),
      this.s3.send(new s3.GetBucketAclCommand({ Bucket })),
      this.s3.send(new s3.GetBucketNotificationConfigurationCommand({ Bucket })),
      // The bucket has none of these.
      ...[
        this.s3.send(new s3.GetBucketPolicyCommand({ Bucket })),
        this.s3.send(new s3.GetBucketEncryptionCommand({ Bucket })),
        this.s3.send(new s3.GetBucketLifecycleConfigurationCommand({ Bucket })),
        this.s3.send(new s3.GetBucketTaggingCommand({ Bucket })),
      ].map((request) => request.catch(({ name }: Error) => ({ $metadata: {}, name }))),
    ];
    const settings = (await Promise.all([...ofVpc, ...ofKeys, ...ofBucket])).map(({ $metadata: _, ...rest }) => rest);
    const { Versions = [], DeleteMarkers = [] } = await this.s3.send(new s3.ListObjectVersionsCommand({ Bucket }));
    return { settings, objects: [...Versions, ...DeleteMarkers].filter(({ Key }) => !Key!.startsWith(folder)) };
  }

  /** The objects in {@link folder}, with the key that encrypts each. */
  async states(): Promise<Readonly<Record<string, string | undefined>>> {
    const { Contents = [] } = await this.s3.send(new s3.ListObjectsV2Command({ Bucket, Prefix: folder }));
    const all = Contents.map(async ({ Key = '' }) => {
      const { SSEKMSKeyId } = await this.s3.send(new s3.HeadObjectCommand({ Bucket, Key }));
      return [Key.slice(folder.length), SSEKMSKeyId];
    });
    return Object.fromEntries(await Promise.all(all));
  }

  private async createKey(alias: string): Promise<string> {
    const { Arn = '' } = (await this.kms.send(new kms.CreateKeyCommand({}))).KeyMetadata!;
    await this.kms.send(new kms.CreateAliasCommand({ AliasName: `alias/acme-${alias}`, TargetKeyId: Arn }));
    return Arn;
  }

  private async createNetwork() {
    const cidr = '10.80.0.0/16';
    const { VpcId = '' } = (await this.ec2.send(new ec2.CreateVpcCommand({ CidrBlock: cidr }))).Vpc!;
    this.vpcId = VpcId;
    const subnet = async (zone: string, CidrBlock: string) => {
      const command = new ec2.CreateSubnetCommand({ VpcId, CidrBlock, AvailabilityZone: this.region + zone });
      return { id: (await this.ec2.send(command)).Subnet!.SubnetId!, cidr: CidrBlock };
    };
    const [a, b] = [await subnet('a', '10.80.128.0/22'), await subnet('b', '10.80.132.0/22')];
    const { NatGateway } = await this.ec2.send(
      new ec2.CreateNatGatewayCommand({
        SubnetId: (await subnet('a', '10.80.0.0/24')).id,
        ConnectivityType: 'private',
      }),
    );
    const { RouteTableId } = (await this.ec2.send(new ec2.CreateRouteTableCommand({ VpcId }))).RouteTable!;
    const route = { RouteTableId, DestinationCidrBlock: '0.0.0.0/0', NatGatewayId: NatGateway!.NatGatewayId };
    await this.ec2.send(new ec2.CreateRouteCommand(route));
    for (const { id } of [a, b])
      await this.ec2.send(new ec2.AssociateRouteTableCommand({ RouteTableId, SubnetId: id }));
    return { vpcId: VpcId, cidr, privateSubnets: { [`${this.region}a`]: a, [`${this.region}b`]: b } };
  }
}
